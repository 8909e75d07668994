import { existsSync } from "node:fs";
import os from "node:os";
import { basename } from "node:path";
import { requireEmptyFolder } from "@/agent/disks/empty-disk";
import { eraseSignatures, requireRoomFor } from "@/agent/disks/file-system";
import { recordUnfinished } from "@/agent/disks/unfinished-disks";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import {
  requireDrbdForNewDisk,
  requireFreeName,
  requireNotConfigured,
} from "@/features/storage/replicated-disks/agent/disk-check";
import { isDrbdLoaded } from "@/features/storage/replicated-disks/agent/read-drbd";
import { fileBelow, makeDiskFile } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { inspectFolder, listFolders } from "@/features/storage/replicated-disks/agent/space/file-places";
import { removeSpace } from "@/features/storage/replicated-disks/agent/space/remove-space";
import { inspectGroup, listGroups } from "@/features/storage/replicated-disks/agent/space/volume-places";
import { MIB } from "@/features/storage/replicated-disks/model/growth";
import { placeName, spaceDevice, spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import type { PlaceFacts } from "@/features/storage/replicated-disks/model/space-rules";
import {
  type FreeSpace,
  type SpacePlace,
  spacePlaceSchema,
} from "@/features/storage/replicated-disks/protocol-space";
import { pathOfDisk } from "@/protocol/disk-names";
import { SMALLEST_DISK_BYTES } from "@/protocol/disk-paths";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };

const inspect = (place: SpacePlace) =>
  place.kind === "file" ? inspectFolder(place.folder) : inspectGroup(place.group);

/** Those that suit, the largest first. */
async function freeAmong(places: readonly SpacePlace[]): Promise<FreeSpace[]> {
  const spaces: FreeSpace[] = [];
  for (const place of places.filter((each) => spacePlaceSchema.safeParse(each).success))
    try {
      const { freeBytes } = await inspect(place);
      if (freeBytes >= SMALLEST_DISK_BYTES) spaces.push({ place, freeBytes });
    } catch (thrown) {
      if (!toProblem(thrown).code.startsWith("space.")) throw thrown;
    }
  return spaces.sort((a, b) => b.freeBytes - a.freeBytes);
}

async function hasModule(): Promise<boolean> {
  if (await isDrbdLoaded()) return true;
  try {
    return (await runCommand("modprobe", ["--dry-run", "drbd"], { accept: "any" })).exitCode === 0;
  } catch (thrown) {
    if (toProblem(thrown).code === "command.missing") return false;
    throw thrown;
  }
}

const find: Executor<"disk-space.find"> = async () => ({
  hasDrbd: await hasModule(),
  spaces: [
    ...(await freeAmong((await listGroups()).map((group) => ({ kind: "volume", group })))),
    ...(await freeAmong((await listFolders()).map((folder) => ({ kind: "file", folder })))),
  ],
});

async function requireFree(place: SpacePlace, sizeMib: number): Promise<PlaceFacts> {
  const facts = await inspect(place);
  const { freeBytes } = facts;
  if (freeBytes < sizeMib * MIB)
    throw problemError({
      code: `space.no-room-${place.kind}`,
      params: {
        node: os.hostname(),
        place: placeName(place),
        needed: sizeMib,
        free: Math.floor(freeBytes / MIB),
      },
    });
  return facts;
}

const check: Executor<"disk-space.check"> = async ({ drbd, place, sizeMib, mountPoint, fileSystem }) => {
  const version = await requireDrbdForNewDisk();
  const { sectorBytes } = await requireFree(place, sizeMib);
  requireRoomFor(fileSystem, drbd, sizeMib * MIB);
  await requireEmptyFolder(mountPoint);
  const { minors, ports } = await requireFreeName(drbd);
  return { minors, ports, version, sectorBytes };
};

const make: Executor<"disk-space.make"> = async ({
  drbd,
  id,
  place,
  sizeMib,
  sectorBytes,
  seenElsewhere,
  isSetUp,
}) => {
  const device = spaceDevice(place, drbd, id);
  const { sectorBytes: own, identities } = await requireFree(place, sizeMib);
  const shared = identities.find((each) => seenElsewhere.includes(each));
  if (shared) throw problemError({ code: "disk.same-disk", params: { device: pathOfDisk(shared) } });
  if (sectorBytes && (place.kind === "file" ? own > sectorBytes : own !== sectorBytes))
    throw problemError({ code: "disk.sectors-differ", params: { one: `${sectorBytes}`, other: `${own}` } });
  if (existsSync(device) || (await fileBelow(device)))
    throw problemError({ code: "disk.file-exists", params: { file: device } });
  if (isSetUp) await recordUnfinished({ name: drbd, device, kind: "copy" });
  try {
    if (place.kind === "file") await makeDiskFile(device, place.folder, sizeMib * MIB, sectorBytes ?? own);
    else {
      await runCommand(
        "lvcreate",
        ["--yes", "--name", basename(device), "--size", `${sizeMib}m`, place.group],
        SLOW,
      );
      // Free extents keep what deleted volumes held.
      await eraseSignatures(device);
    }
    // lsblk answers from udev's records.
    await runCommand("udevadm", ["trigger", "--settle", device], SLOW);
  } catch (thrown) {
    await removeSpace(device);
    throw thrown;
  }
  return {};
};

const remove: Executor<"disk-space.remove"> = async ({ device }) => {
  if (spaceKindOf(device) === null) throw problemError({ code: "space.not-made-here", params: { device } });
  await requireNotConfigured(device);
  const atBoot = await runCommand("findmnt", ["--fstab", "--source", device], { accept: [0, 1] });
  if (atBoot.exitCode === 0) throw problemError({ code: "disk.in-fstab", params: { device } });
  await removeSpace(device);
  return {};
};

/** Executors of the tasks that give a copy a volume or a file. */
export const spaceExecutors = {
  "disk-space.find": find,
  "disk-space.check": check,
  "disk-space.make": make,
  "disk-space.remove": remove,
} as const;
