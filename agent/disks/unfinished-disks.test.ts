import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { wasUsed } from "@/agent/disks/unfinished-disks";
import { runCommand } from "@/agent/run-command";

it.runIf(process.platform === "linux")(
  "without a fingerprint, only ext4 that was never mounted counts as unused later (L3)",
  async () => {
    const folder = await mkdtemp(join(tmpdir(), "unfinished-"));
    onTestFinished(() => rm(folder, { recursive: true }));
    const device = join(folder, "image");
    const record = { name: "Data", device, kind: "copy" } as const;
    await runCommand("mkfs.ext4", ["-q", device, "4M"]);
    expect(await wasUsed(device, record, true)).toBe(false);
    await runCommand("debugfs", ["-w", "-R", "ssv mtime now", device]);
    expect([await wasUsed(device, record), await wasUsed(device, record, true)]).toEqual([false, true]);
    await runCommand("mkfs.ext2", ["-qF", device]);
    expect(await wasUsed(device, record, true)).toBe(true);
    await runCommand("mkfs.ext4", ["-qF", device, "64M"]);
    await runCommand("debugfs", ["-w", "-R", "zap_block -f <8> 0", device]);
    expect(await wasUsed(device, record, true), "its journal was not copied yet").toBe(true);
  },
);
