import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { removeDeadIpc } from "@/agent/corosync/dead-ipc";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";

it("removes the memory of connections of which both processes are gone, and no other", async () => {
  const folder = temporaryFolder({ "proc/10/stat": "", "proc/20/stat": "", "proc/1000/stat": "" });
  const [memory, processes] = [join(folder, "shm"), join(folder, "proc")];
  const left = ["qb-98-99-4-xyz", "qb-100-200-30-aaa"];
  const used = ["qb-10-20-3-abc", "qb-10-99-3-abc", "qb-99-20-3-abc", "qb-1000-1-1-x"];
  const others = ["qb-corosync-blackbox", "PostgreSQL.98", "qb-98", "sem.qb-98-99-4"];
  for (const name of [...left, ...used]) writeFiles(memory, { [`${name}/request-data`]: "x" });
  for (const name of others) writeFiles(memory, { [name]: "x" });
  expect((await removeDeadIpc(memory, processes)).sort()).toEqual([...left].sort());
  expect((await readdir(memory)).sort()).toEqual([...used, ...others].sort());
  expect(await removeDeadIpc(memory, processes)).toEqual([]);
});
