import os from "node:os";
import { requireEmpty, requireEmptyFolder } from "@/agent/disks/empty-disk";
import { requireRoomFor } from "@/agent/disks/file-system";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { requireTakeover } from "@/features/replicated-disks/agent/existing-data";
import { problemError } from "@/protocol/phrase";

export const checkDisk: Executor<"drbd.check-disk"> = async ({
  drbd,
  device,
  mountPoint,
  fileSystem,
  hasData,
}) => {
  if ((await requireDrbd()) === 9) {
    // Its handler runs without the wrapper that translates the name.
    const node = await ownNodeName();
    if (node !== os.hostname())
      throw problemError({ code: "disk.names-differ", params: { node, hostname: os.hostname() } });
  }
  const { bytes } = await (hasData ? requireTakeover : requireEmpty)(device);
  requireRoomFor(fileSystem, device, bytes);
  await requireEmptyFolder(mountPoint);
  // Fails if DRBD's configuration has an error. Names, device numbers and ports in use are unknown then.
  const { stdout } = await runCommand("drbdadm", ["dump", "all"]);
  const configured = usedByDrbd(stdout);
  if (configured.names.includes(drbd)) throw problemError({ code: "disk.name-used", params: { drbd } });
  return { bytes, minors: configured.minors, ports: configured.ports };
};

/** Loads the kernel's module, and returns its major version. */
export async function requireDrbd(): Promise<8 | 9> {
  const loaded = await runCommand("modprobe", ["drbd"], { accept: "any" });
  if (loaded.exitCode !== 0) throw problemError({ code: "disk.no-module", params: { kernel: os.release() } });
  const { stdout } = await runCommand("drbdadm", ["--version"], { accept: "any" });
  const code = Number(/DRBD_KERNEL_VERSION_CODE=(0x[0-9a-f]+)/i.exec(stdout)?.[1] ?? 0);
  return code >= 0x090000 ? 9 : 8;
}

/** Reads `drbdadm dump all`. */
export function usedByDrbd(text: string): { names: string[]; minors: number[]; ports: number[] } {
  const all = (pattern: RegExp) => [...new Set([...text.matchAll(pattern)].map((match) => match[1] ?? ""))];
  return {
    names: all(/^resource\s+"?([^\s"{]+)/gm),
    minors: all(/\bminor\s+(\d+);/g).map(Number),
    ports: all(/\baddress\s[^;]*:(\d+);/g).map(Number),
  };
}
