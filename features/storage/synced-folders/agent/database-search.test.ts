import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { expect, it, onTestFinished } from "vitest";
import { DatabaseSearch } from "@/features/storage/synced-folders/agent/database-search";

it.each([[["db/ibdata1"]], [["gone", "db"]], [null]])(
  "finds a database after a round with the paths %j, until it is deleted",
  async (paths) => {
    const directory = await mkdtemp(`${tmpdir()}/database-search-`);
    onTestFinished(() => rm(directory, { recursive: true }));
    const search = new DatabaseSearch({ directory, excludes: [] });
    const found = async () => (await search.run()).first;
    await found();
    await mkdir(`${directory}/db`);
    for (const name of ["page", "db/ibdata1"]) await writeFile(`${directory}/${name}`, "1");
    search.note(["page"]);
    expect(await found()).toBeUndefined();
    search.note(paths);
    expect([await found(), await found()]).toEqual(["db/ibdata1", "db/ibdata1"]);
    await rm(`${directory}/db/ibdata1`);
    expect(await found()).toBeUndefined();
  },
);
