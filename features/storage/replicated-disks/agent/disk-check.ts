import { lstat, realpath } from "node:fs/promises";
import os from "node:os";
import { requireEmpty, requireEmptyFolder } from "@/agent/disks/empty-disk";
import { requireRoomFor } from "@/agent/disks/file-system";
import { persistentNameOf } from "@/agent/disks/persistent-name";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { requireTakeover } from "@/features/storage/replicated-disks/agent/existing-data";
import { fileOf } from "@/features/storage/replicated-disks/agent/own-file";
import type { HostDisk } from "@/protocol/host-report";
import { problemError } from "@/protocol/phrase";

export const checkDisk: Executor<"drbd.check-disk"> = async ({
  drbd,
  device,
  mountPoint,
  fileSystem,
  hasData,
}) => {
  const version = await requireDrbdForNewDisk();
  const disk: HostDisk & { uuid?: string } = await (hasData ? requireTakeover : requireEmpty)(device);
  const { size: bytes, path, sectorBytes, uuid } = disk;
  requireRoomFor(fileSystem, device, bytes);
  await requireEmptyFolder(mountPoint);
  const { minors, ports } = await requireFreeName(drbd);
  await requireNotConfigured(device);
  return {
    bytes,
    minors,
    ports,
    device: await persistentNameOf(device, disk),
    path,
    sectorBytes,
    uuid,
    version,
  };
};

export async function requireDrbdForNewDisk(): Promise<8 | 9> {
  const version = await requireDrbd();
  if (version === 9) {
    // The handler's wrapper translates names only for version 8.4.
    const node = await ownNodeName();
    if (node !== os.hostname())
      throw problemError({ code: "disk.names-differ", params: { node, hostname: os.hostname() } });
  }
  return version;
}

/** Fails if DRBD's configuration has an error. Names, device numbers and ports in use are unknown then. */
const readConfigured = async () => usedByDrbd((await drbdadm(["dump", "all"])).stdout);

/** Returns what DRBD's other resources use. A file can define a resource of any name. */
export async function requireFreeName(drbd: string): Promise<{ minors: number[]; ports: number[] }> {
  const configured = await readConfigured();
  if (configured.names.includes(drbd)) throw problemError({ code: "disk.name-used", params: { drbd } });
  const file = fileOf(drbd);
  if (await lstat(file).catch(() => null)) throw problemError({ code: "disk.file-exists", params: { file } });
  return configured;
}

/** A resource that is down does not hold its disk, and with external metadata it leaves no signature on it. */
export async function requireNotConfigured(device: string, except?: string): Promise<void> {
  const path = await realpath(device).catch(() => device);
  for (const drbd of (await readConfigured()).names.filter((name) => name !== except))
    for (const question of ["sh-ll-dev", "sh-md-dev"]) {
      // It fails for a resource of other hosts.
      const { stdout } = await drbdadm([question, drbd], { accept: "any" });
      for (const named of stdout.split("\n").filter((line) => line.startsWith("/")))
        if ((await realpath(named).catch(() => named)) === path)
          throw problemError({ code: "disk.of-other-drbd", params: { device, drbd } });
    }
}

/** Loads the kernel's module, and returns its major version. */
export async function requireDrbd(): Promise<8 | 9> {
  const loaded = await runCommand("modprobe", ["drbd"], { accept: "any" });
  if (loaded.exitCode !== 0) throw problemError({ code: "disk.no-module", params: { kernel: os.release() } });
  const { stdout } = await drbdadm(["--version"], { accept: "any" });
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
