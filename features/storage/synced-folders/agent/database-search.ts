import { lstat } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { findDatabases } from "@/features/storage/synced-folders/agent/check-folder";
import { walk } from "@/features/storage/synced-folders/agent/tree";
import { databaseExcludes } from "@/features/storage/synced-folders/model/database-excludes";

/** Keeps Unison's command line short. */
const LEFT_OUT_MAX = 400;

/** Finds databases that appear in a folder. It reads the whole folder only if a changed path may hold one. */
export class DatabaseSearch {
  /** null: any path. */
  #changed: Set<string> | null = null;

  constructor(private readonly tree: { directory: string; excludes: string[] }) {}

  note(paths: string[] | null): void {
    if (!paths) this.#changed = null;
    else for (const path of paths) this.#changed?.add(path);
  }

  async run(): Promise<{ first?: string; leftOut: string[] }> {
    const changed = this.#changed;
    this.#changed = new Set();
    try {
      if (changed && !(await this.#mayHoldDatabase(changed).catch(() => true))) return { leftOut: [] };
      const files = await walk(this.tree, Number.POSITIVE_INFINITY);
      const found = await findDatabases(files);
      // No round follows the deletion of a database that is left out.
      if (found.length > 0) this.note(null);
      const leftOut = databaseExcludes(found, new Set(files.map(({ path }) => path)));
      return { first: found[0], leftOut: leftOut.slice(0, LEFT_OUT_MAX) };
    } catch (thrown) {
      this.note(null);
      throw thrown;
    }
  }

  async #mayHoldDatabase(paths: Set<string>): Promise<boolean> {
    for (const path of paths) {
      const file = Buffer.from(`${this.tree.directory}/${path}`);
      const stats = await lstat(file).catch(ifMissing(null));
      if (stats && (stats.isDirectory() || (await findDatabases([{ path, file, stats }])).length > 0))
        return true;
    }
    return false;
  }
}
