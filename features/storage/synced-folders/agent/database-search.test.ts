import { rm } from "node:fs/promises";
import { expect, it } from "vitest";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";
import { DatabaseSearch } from "@/features/storage/synced-folders/agent/database-search";

it.each([[["db/ibdata1"]], [["gone", "db"]], [null]])(
  "finds a database after a round with the paths %j, until it is deleted",
  async (paths) => {
    const directory = temporaryFolder();
    const search = new DatabaseSearch({ directory, excludes: [] });
    const found = async () => (await search.run()).first;
    await found();
    writeFiles(directory, { page: "1", "db/ibdata1": "1" });
    search.note(["page"]);
    expect(await found()).toBeUndefined();
    search.note(paths);
    expect([await found(), await found()]).toEqual(["db/ibdata1", "db/ibdata1"]);
    await rm(`${directory}/db/ibdata1`);
    expect(await found()).toBeUndefined();
  },
);
