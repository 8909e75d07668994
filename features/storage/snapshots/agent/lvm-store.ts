import { readdir, readFile, realpath } from "node:fs/promises";
import { basename } from "node:path";
import { signaturesOn } from "@/agent/disks/file-system";
import { isMounted, mountOn, mountPointsOf } from "@/agent/disks/mounts";
import { sizeOf } from "@/agent/disks/raw-device";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { type BlockCopy, beginCopy } from "@/features/storage/snapshots/agent/copy-changed-blocks";
import { factsIn, reportVolumeGroup } from "@/features/storage/snapshots/agent/lvm-report";
import { readRollback } from "@/features/storage/snapshots/agent/read-rollback";
import { readResyncBytes } from "@/features/storage/snapshots/agent/resync-size";
import { READ_ONLY, SLOW, type Store } from "@/features/storage/snapshots/agent/store";
import { isPinned } from "@/features/storage/snapshots/model/rollback";
import { sizeForRollback } from "@/features/storage/snapshots/model/room";
import { problemError } from "@/protocol/phrase";

/** The active logical volume that holds a disk, directly or below DRBD. */
async function volumeOf(
  device: string,
): Promise<{ group: string; volume: string; drbd: string | null } | null> {
  const top = basename(await realpath(device).catch(() => device));
  const drbd = top.startsWith("drbd") ? `/dev/${top}` : null;
  const below = drbd ? await readdir(`/sys/class/block/${top}/slaves`).catch(() => []) : [top];
  // With external metadata, DRBD has two devices below it, and the kernel does not say which has the data.
  if (below.length !== 1) return null;
  const read = (file: string) => readFile(`/sys/class/block/${below[0]}/dm/${file}`, "utf8").catch(() => "");
  if (!(await read("uuid")).startsWith("LVM-")) return null;
  const [group, volume] = (await read("name"))
    .trim()
    .replaceAll("--", "/")
    .split("-")
    .map((part) => part.replaceAll("/", "-"));
  return group && volume ? { group, volume, drbd } : null;
}

interface LvmStore extends Store {
  blockCopyOf(name: string): Promise<BlockCopy>;
  resize(name: string, sizeMib: number): Promise<void>;
}

/** Does not open the device, which promotes DRBD 9 by default. */
async function isPrimary(drbd: string): Promise<boolean> {
  const { stdout } = await runCommand("drbdsetup", ["events2", "--now", "all"], SLOW);
  const [, name] =
    new RegExp(`^exists device (name:\\S+) .*\\bminor:${drbd.replace(/\D/g, "")}\\b`, "m").exec(stdout) ?? [];
  return stdout.includes(`exists resource ${name} role:Primary`);
}

export async function openLvmStore({ device, resource }: ClusterDisk): Promise<LvmStore | null> {
  const found = await volumeOf(device);
  if (!found) return null;
  const { group, volume, drbd } = found;
  const pathOf = (name: string) => `/dev/${group}/${name}`;
  const facts = factsIn(await reportVolumeGroup(group), volume);
  for (const snapshot of facts.snapshots)
    snapshot.mountPoint = (await mountPointsOf(pathOf(snapshot.name)))[0] ?? null;
  const isThin = facts.kind === "thin";
  // A merge would change the volume behind DRBD's back, and would cut other thin snapshots off from it.
  const copiesBlocks = drbd !== null || isThin;
  if (copiesBlocks && !(await isMounted({ device })))
    facts.rollback = await readRollback(resource, pathOf(volume), facts);
  if (drbd && facts.volumeBytes) facts.resyncBytes = Math.min(facts.volumeBytes, await readResyncBytes(drbd));
  const activate = async (name: string) => {
    if (isThin) await runCommand("lvchange", ["--activate=y", "--ignoreactivationskip", pathOf(name)], SLOW);
    return pathOf(name);
  };
  const blockCopyOf = async (snapshot: string) => ({
    snapshot,
    source: await activate(snapshot),
    target: drbd ?? pathOf(volume),
  });
  const resize = async (name: string, sizeMib: number) => {
    await runCommand("lvextend", ["--size", `${sizeMib}m`, pathOf(name)], SLOW);
  };
  return {
    facts,
    blockCopyOf,
    resize,
    async take(ending, sizeMib) {
      const name = `${volume}-${ending}`;
      // With the default chunk of 4 KiB, a large write waits for thousands of small copies.
      const size = isThin ? [] : ["--size", `${sizeMib}m`, "--chunksize", "64k"];
      await runCommand("lvcreate", ["--snapshot", "--name", name, ...size, pathOf(volume)], SLOW);
      return name;
    },
    async remove(name) {
      if (isPinned(facts, name)) throw problemError({ code: "snapshot.pinned", params: { snapshot: name } });
      await runCommand("lvremove", ["--yes", pathOf(name)], SLOW);
    },
    async mount(name, folder) {
      const path = await activate(name);
      const type = (await signaturesOn(path)).find((each) => each !== "drbd") ?? "auto";
      await mountOn(folder, path, [
        "--types",
        type,
        "--options",
        type === "xfs" ? `${READ_ONLY},nouuid` : READ_ONLY,
      ]);
    },
    isWritable: async () => !drbd || isPrimary(drbd),
    async rollBack(name) {
      if (copiesBlocks) {
        const larger = sizeForRollback(facts, name);
        if (larger?.missing === 0) await resize(name, larger.size);
        const copy = await blockCopyOf(name);
        // DRBD's device ends before its metadata, and a disk may have grown since its snapshot.
        await beginCopy(copy, Math.min(await sizeOf(copy.source), await sizeOf(copy.target)));
      } else await runCommand("lvconvert", ["--mergesnapshot", "--background", pathOf(name)], SLOW);
      return { isUnfinished: copiesBlocks };
    },
  };
}
