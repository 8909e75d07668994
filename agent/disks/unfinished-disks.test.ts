import { expect, it } from "vitest";
import { wasUsed } from "@/agent/disks/unfinished-disks";
import { runCommand } from "@/agent/run-command";
import { temporaryFolder } from "@/agent/testing/files";

it.runIf(process.platform === "linux")(
  "without a fingerprint, only ext4 that was never mounted counts as unused later (L3)",
  async () => {
    const device = `${temporaryFolder()}/image`;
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
