import os from "node:os";
import { requireEmpty } from "@/agent/disks/empty-disk";
import { persistentNameOf } from "@/agent/disks/persistent-name";
import { readDisks } from "@/agent/host/disks";
import { waitUntilSettled } from "@/agent/pacemaker/crm-resource";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { startComparison } from "@/features/storage/replicated-disks/agent/compare-command";
import { requireDrbd, requireNotConfigured } from "@/features/storage/replicated-disks/agent/disk-check";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { repairArguments } from "@/features/storage/replicated-disks/agent/drbdsetup-arguments";
import { extendExecutors } from "@/features/storage/replicated-disks/agent/extend-tasks";
import { growableOn } from "@/features/storage/replicated-disks/agent/grow-file-system";
import { membershipExecutors } from "@/features/storage/replicated-disks/agent/membership-tasks";
import {
  bytesOf,
  requireOwnFile,
  setupIn,
  writeOwnFile,
} from "@/features/storage/replicated-disks/agent/own-file";
import { readMemory } from "@/features/storage/replicated-disks/agent/read-memory";
import { switchRefill } from "@/features/storage/replicated-disks/agent/space/disk-files";
import {
  isApart,
  isConnected,
  requireIdle,
  volumesIfUp,
  volumesOf,
} from "@/features/storage/replicated-disks/agent/volumes";
import {
  layoutIn,
  optionsToApply,
  withDevice,
  withSettings,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { MIB, SMALLEST_GROWTH_BYTES } from "@/features/storage/replicated-disks/model/growth";
import { usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };
const WAIT_S = 60;

const inspect: Executor<"drbd.inspect"> = async ({ drbd }) => {
  const file = await requireOwnFile(drbd);
  const [volume] = await volumesIfUp(drbd);
  const setup = await setupIn(file);
  const [below] = volume?.disk === "UpToDate" ? await readDisks(setup.device) : [];
  return {
    ...setup,
    sectorBytes: below?.sectorBytes,
    layout: layoutIn(file),
    bytes: volume ? await bytesOf(`/dev/drbd${volume.minor}`) : null,
    isUp: volume !== undefined,
    inUse: volume?.role === "Primary",
    usable: volume?.disk === "UpToDate",
  };
};

const configure: Executor<"drbd.configure"> = async ({ drbd, settings }) => {
  if ((await requireDrbd()) === 9) throw problemError({ code: "disk.drbd-too-new", params: { drbd } });
  const before = await requireOwnFile(drbd);
  const after = withSettings(before, settings, await readMemory());
  await writeOwnFile(drbd, after);
  const [volume] = await volumesIfUp(drbd);
  // These commands take options only from their arguments, not from the file.
  const apply = (section: "disk" | "net") => {
    const options = optionsToApply(before, after).flatMap(([of, name, value]) =>
      of === section ? [`--${name}=${value}`] : [],
    );
    return drbdadm([`${section}-options`, ...options, drbd], SLOW);
  };
  // Not `drbdadm adjust`: it would also attach a failed disk and reconnect after a split brain.
  const isUp = { disk: volume && volume.disk !== "Diskless", net: volume && !isApart(volume) };
  // In this order, protocol A never meets resource-and-stonith.
  const sections: ("disk" | "net")[] = settings.mode === "asynchronous" ? ["disk", "net"] : ["net", "disk"];
  for (const section of sections) if (isUp[section]) await apply(section);
  if (settings.compareEveryDays !== null)
    await runCommand("systemctl", ["enable", "--now", "understudy-compare-disks.timer"], SLOW);
  return {};
};

const compare: Executor<"drbd.compare"> = async ({ drbd }) => {
  await startComparison(drbd);
  return {};
};

/** A comparison only marks blocks. DRBD 8.4 copies marked blocks from the copy in use when it connects. */
const repair: Executor<"drbd.repair"> = async ({ drbd }, context) => {
  const volume = await requireIdle(drbd);
  const { role, peers } = volume;
  if (role === "Primary") throw problemError({ code: "disk.in-use", params: { drbd } });
  if (!peers.some(({ behindKib }) => behindKib))
    throw problemError({ code: "disk.no-differences", params: { drbd } });
  if (volume.isVersion9) {
    await runCommand("drbdsetup", repairArguments(volume), SLOW);
    return {};
  }
  try {
    await drbdadm(["disconnect", drbd], SLOW);
  } finally {
    if ((await volumesOf(drbd)).some(isApart)) await drbdadm(["connect", drbd], SLOW);
  }
  await waitUntil(
    context,
    WAIT_S,
    async () => (await volumesOf(drbd)).every(isConnected),
    () => problemError({ code: "disk.not-connected", params: { drbd, seconds: WAIT_S } }),
  );
  return {};
};

/** The size of the file system decides, so that a second run completes an interrupted one. */
const grow: Executor<"drbd.grow"> = async ({ drbd, bytes }, context) => {
  const device = `/dev/drbd${(await requireIdle(drbd)).minor}`;
  const fileSystem = await growableOn(device, drbd);
  if (bytes - fileSystem.bytes < SMALLEST_GROWTH_BYTES)
    throw problemError({ code: "disk.no-room", params: { drbd } });
  await drbdadm(["resize", drbd], SLOW);
  await waitUntil(
    context,
    WAIT_S,
    async () => ((await bytesOf(device)) ?? 0) > bytes - MIB,
    () => problemError({ code: "disk.not-grown", params: { drbd, seconds: WAIT_S } }),
  );
  await fileSystem.grow(context.remainingMs());
  return {};
};

const replace: Executor<"drbd.replace"> = async ({ drbd, device: given, bytes, sectorBytes }) => {
  // On a node that has just joined, Pacemaker still tries to start DRBD, and would attach the disk at the same time.
  await waitUntilSettled(WAIT_S).catch(() => {});
  const file = await requireOwnFile(drbd);
  const [volume] = await volumesIfUp(drbd);
  if (volume && volume.disk !== "Diskless") throw problemError({ code: "disk.not-failed", params: { drbd } });
  const empty = await requireEmpty(given);
  const device = await persistentNameOf(given, empty);
  await requireNotConfigured(device, drbd);
  if (sectorBytes && empty.sectorBytes !== sectorBytes)
    throw problemError({
      code: "disk.sectors-differ",
      params: { one: `${sectorBytes}`, other: `${empty.sectorBytes}` },
    });
  const missing = bytes - usableBytes(empty.size);
  if (missing > 0)
    throw problemError({
      code: "disk.too-small",
      params: { device, megabytes: Math.ceil((empty.size + missing) / MIB) },
    });
  const changed = withDevice(file, os.hostname(), device);
  // Otherwise the old disk would be overwritten.
  if ((await setupIn(changed)).device !== device)
    throw problemError({ code: "disk.made-by-others", params: { drbd } });
  await writeOwnFile(drbd, changed);
  try {
    await drbdadm(["create-md", "--force", drbd], SLOW);
    if (volume) await drbdadm(["attach", drbd], SLOW);
  } catch (thrown) {
    await drbdadm(["wipe-md", "--force", drbd], { ...SLOW, accept: "any" });
    await writeOwnFile(drbd, file);
    throw thrown;
  }
  await switchRefill((await setupIn(file)).device, "disable");
  await switchRefill(device, "enable");
  return { device };
};

const setPeerDevice: Executor<"drbd.set-peer-device"> = async ({ drbd, hostname, device }) => {
  await writeOwnFile(drbd, withDevice(await requireOwnFile(drbd), hostname, device));
  return {};
};

/** Executors of the tasks that maintain a replicated disk. */
export const upkeepExecutors = {
  ...membershipExecutors,
  ...extendExecutors,
  "drbd.inspect": inspect,
  "drbd.configure": configure,
  "drbd.compare": compare,
  "drbd.repair": repair,
  "drbd.grow": grow,
  "drbd.replace": replace,
  "drbd.set-peer-device": setPeerDevice,
} as const;
