import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import type { Recipe } from "@/features/standby-check/agent/containers/recipe";
import type { Image } from "@/features/standby-check/model/images";
import { type AccountKind, type AccountWork, COPIES_FOLDER } from "@/features/standby-check/protocol-tasks";
import type { NeededContainer } from "@/protocol/service-needs";

const COPIES_KEPT = 10;

/** An account on its way between two ids, with its files as they were before. */
export interface Move {
  kind: AccountKind;
  name: string;
  ids: number[];
  files: { path: string; inode: number; mode: number }[];
}

/** Each part is stored before its change begins. */
interface Changes {
  service?: { units: string[]; group: string | undefined };
  accounts?: AccountWork;
  move?: Move | null;
  /** `unitFiles`: those from before the installation. */
  packages?: { names: string[]; unitFiles: string[] };
  disabledUnits?: string[];
  /** `written`: the paths to delete before the kept files return. */
  files?: { written: string[]; hasKept: boolean; folders: string[] } | null;
  containers?: { needed: NeededContainer; before: Recipe }[];
  images?: (Image & { previousId: string | null })[];
}

/** What one copy has changed on this server, for its resumption and its undo. */
export class CopyRecord {
  private constructor(
    readonly folder: string,
    public changes: Changes,
  ) {}

  static async open(folder: string): Promise<CopyRecord> {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    return new CopyRecord(
      folder,
      await readFile(`${folder}/changes.json`, "utf8").then(JSON.parse, ifMissing({})),
    );
  }

  get kept(): string {
    return `${this.folder}/replaced.tar`;
  }

  get incoming(): string {
    return `${this.folder}/incoming.tar`;
  }

  async note(changes: Changes): Promise<void> {
    this.changes = { ...this.changes, ...changes };
    await writeAtomically(`${this.folder}/changes.json`, JSON.stringify(this.changes), 0o600);
  }
}

export async function deleteOldCopies(): Promise<void> {
  const folders = (await readdir(COPIES_FOLDER)).map((name) => `${COPIES_FOLDER}/${name}`);
  const dated = await Promise.all(
    folders
      .filter((folder) => existsSync(`${folder}/replaced.tar`))
      .map(async (folder) => ({ folder, at: (await stat(folder)).mtimeMs })),
  );
  for (const { folder } of dated.sort((one, other) => other.at - one.at).slice(COPIES_KEPT))
    await rm(folder, { recursive: true });
}
