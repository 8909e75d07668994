import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { KEY_FOLDER } from "@/agent/ssh/keys";
import { agentFeatures } from "@/features/agent";
import { deleteExportKey } from "@/features/storage/snapshots/agent/remote-shell";
import { partsOf } from "@/protocol/feature-list";

vi.mock("@/agent/paths", async (original) => {
  const { mkdtemp } = await import("node:fs/promises");
  const { tmpdir } = await import("node:os");
  const { paths } = await original<typeof import("@/agent/paths")>();
  return { paths: { ...paths, configuration: await mkdtemp(`${tmpdir()}/export-key-`) } };
});

it("a server that leaves its cluster loses its key to the backups (L5)", async () => {
  onTestFinished(() => rm(dirname(KEY_FOLDER), { recursive: true }));
  expect(partsOf(agentFeatures, "leave")).toContain(deleteExportKey);
  await expect(deleteExportKey()).resolves.toBeUndefined();
  await mkdir(KEY_FOLDER);
  for (const file of ["export", "export.pub", "known_hosts", "other"])
    await writeFile(join(KEY_FOLDER, file), "");
  await deleteExportKey();
  expect(await readdir(KEY_FOLDER)).toEqual(["other"]);
});
