import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { requireEmpty, requireEmptyFolder, requireUnused } from "@/agent/disks/empty-disk";
import {
  eraseSignatures,
  fingerprintOf,
  labelFor,
  makeFileSystem,
  requireRoomFor,
  signaturesOn,
} from "@/agent/disks/file-system";
import { persistentNameOf } from "@/agent/disks/persistent-name";
import { dropCache } from "@/agent/disks/raw-device";
import {
  forgetUnfinished,
  leaveUnerased,
  readUnfinished,
  recordUnfinished,
  wasUsed,
} from "@/agent/disks/unfinished-disks";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { VOLUME } from "@/features/storage/shared-disks/protocol";
import { problemError } from "@/protocol/phrase";
import type { UnfinishedDisk } from "@/protocol/unfinished-disk";

const SLOW = { timeoutMs: 60_000 };
const LVM_CONF = "/etc/lvm/lvm.conf";
/** Without `--foreign`, LVM hides the volume groups of other nodes. */
const NAMES = ["--foreign", "--noheadings", "--options", "vg_name"];

/** udev does not notice what another node writes or erases. */
const tellUdev = (device: string) => runCommand("udevadm", ["trigger", "--settle", device], SLOW);

async function groupOn(device: string): Promise<string> {
  // LVM remembers which disks had volumes, and would overlook one that another node has just formatted.
  await runCommand("pvscan", ["--cache"], SLOW);
  return (await runCommand("pvs", [...NAMES, device], SLOW)).stdout.trim();
}

/** How `shared-disk.format` formatted the device for this name; null: it did not. */
async function formatOf(name: string, device: string): Promise<"lvm" | "plain" | null> {
  await dropCache(device);
  if ((await signaturesOn(device)).includes("LVM2_member"))
    return (await groupOn(device).catch(() => "")) === name ? "lvm" : null;
  return (await signaturesOn(device, "LABEL")).includes(labelFor(name)) ? "plain" : null;
}

const readSystemId = async () =>
  /system ID: *(\S*)/.exec((await runCommand("lvm", ["systemid"], SLOW)).stdout)?.[1] ?? "";

const check: Executor<"shared-disk.check"> = async ({
  name,
  device,
  mountPoint,
  fileSystem,
  layout,
  reservePercent,
}) => {
  await requireUnused(device);
  await dropCache(device);
  // On a disk with volumes, udev's rules might activate them.
  if ((await signaturesOn(device).catch(() => null))?.length === 0) await tellUdev(device);
  const disk = await requireEmpty(device);
  // LVM finds its disks by UUID. Without it, this name goes into the cluster's configuration.
  const persistent = layout === "plain" ? await persistentNameOf(device, disk) : device;
  if (persistent !== device)
    throw problemError({ code: "shared-disk.kernel-name", params: { device, persistent } });
  requireRoomFor(fileSystem, device, disk.size, layout === "plain" ? 1 : 1 - reservePercent / 100);
  await requireEmptyFolder(mountPoint);
  if (layout === "plain") return {};
  const { stdout } = await runCommand("vgs", NAMES, SLOW);
  if (stdout.split(/\s+/).includes(name) || existsSync(`/dev/${name}`))
    throw problemError({ code: "shared-disk.name-used", params: { name } });
  return {};
};

const prepare: Executor<"shared-disk.prepare"> = async () => {
  if ((await readSystemId()) === "")
    await writeAtomically(LVM_CONF, withSystemId(await readFile(LVM_CONF, "utf8")), 0o644);
  return { systemId: await readSystemId() };
};

/** lvm.conf with the host name as system ID. */
export function withSystemId(conf: string): string {
  const line = '\tsystem_id_source = "uname"';
  const [setting, section] = [/^[ \t]*system_id_source\s*=.*$/m, /^global\s*\{/m];
  if (setting.test(conf)) return conf.replace(setting, line);
  return section.test(conf) ? conf.replace(section, `$&\n${line}`) : `${conf}\nglobal {\n${line}\n}\n`;
}

const format: Executor<"shared-disk.format"> = async (
  { name, device, layout, reservePercent, fileSystem },
  context,
) => {
  await requireEmpty(device);
  const record = { name, device, kind: "shared", uuid: randomUUID() } as const;
  await recordUnfinished(record);
  const makeOn = async (volume: string) => {
    await makeFileSystem(fileSystem, volume, name, context.remainingMs(), record.uuid);
    await recordUnfinished({ ...record, fingerprint: await fingerprintOf(volume) });
  };
  if (layout === "plain") {
    await makeOn(device);
    return {};
  }
  // Only Pacemaker may activate it, never a node's boot.
  await runCommand("vgcreate", ["--setautoactivation", "n", "--addtag", record.uuid, name, device], SLOW);
  const percent = 100 - reservePercent;
  const size = layout === "thin" ? await makeThinPool(name, percent) : ["--extents", `${percent}%VG`];
  await runCommand("lvcreate", ["--yes", "--name", VOLUME, ...size, name], SLOW);
  await makeOn(`/dev/${name}/${VOLUME}`);
  await runCommand("vgchange", ["--activate", "n", name], SLOW);
  return {};
};

/** Returns the options for a volume with this share of the pool. The volume alone can never overfill it. */
async function makeThinPool(group: string, percent: number): Promise<string[]> {
  await runCommand(
    "lvcreate",
    ["--yes", "--type", "thin-pool", "--name", "pool", "--extents", "100%FREE", group],
    SLOW,
  );
  const { stdout } = await runCommand(
    "lvs",
    ["--noheadings", "--units", "m", "--nosuffix", "--options", "lv_size", `${group}/pool`],
    SLOW,
  );
  return ["--thinpool", "pool", "--virtualsize", `${Math.floor((Number(stdout) * percent) / 100)}m`];
}

const find: Executor<"shared-disk.find"> = async ({ name, device }) => {
  const found = (await formatOf(name, device)) !== null;
  await tellUdev(device);
  return { found };
};

const erase: Executor<"shared-disk.erase"> = async ({ name, device, isLate }) => {
  const record = await readUnfinished(name);
  // The set-up wrote nothing, or the cluster has had the disk.
  if (!record) return {};
  await dropCache(device);
  const signatures = await signaturesOn(device);
  if (signatures.length > 0) {
    const isLvm = signatures.includes("LVM2_member");
    if (!(await (isLvm ? isUnusedGroup : isUnusedFileSystem)(device, record, isLate)))
      await leaveUnerased(name, device);
    if (isLvm) await runCommand("vgremove", ["--force", name], SLOW);
    await eraseSignatures(device);
  }
  await forgetUnfinished(name);
  return {};
};

const isUnusedFileSystem = async (
  device: string,
  record: UnfinishedDisk,
  isLate?: boolean,
): Promise<boolean> =>
  (await signaturesOn(device, "UUID")).join() === record.uuid && !(await wasUsed(device, record, isLate));

async function isUnusedGroup(device: string, record: UnfinishedDisk, isLate?: boolean): Promise<boolean> {
  const { name, uuid } = record;
  if ((await groupOn(device)) !== name) return false;
  const list = async (program: string, columns: string) => {
    const { stdout } = await runCommand(
      program,
      ["--foreign", "--noheadings", "--options", columns, name],
      SLOW,
    );
    return stdout.split(/\s+/).filter(Boolean);
  };
  const [tag, disks, owner] = await list("vgs", "vg_tags,pv_count,vg_systemid");
  if (tag !== uuid || disks !== "1" || owner !== (await readSystemId())) return false;
  const volumes = await list("lvs", "lv_name");
  if (volumes.some((each) => each !== VOLUME && each !== "pool")) return false;
  if (!volumes.includes(VOLUME)) return true;
  const volume = `/dev/${name}/${VOLUME}`;
  if (existsSync(volume)) return !(await wasUsed(volume, record, isLate));
  await runCommand("lvchange", ["--activate", "y", volume], SLOW);
  return !(await wasUsed(volume, record, isLate).finally(() =>
    runCommand("vgchange", ["--activate", "n", name], SLOW),
  ));
}

const checkReservations: Executor<"shared-disk.check-reservations"> = async ({ device }) => {
  const { stdout } = await runCommand("sg_persist", ["--in", "--report-capabilities", device], {
    ...SLOW,
    accept: "any",
  });
  if (!/Write Exclusive, registrants only: 1/.test(stdout))
    throw problemError({ code: "shared-disk.no-reservations", params: { device } });
  return {};
};

export const sharedDiskExecutors = {
  "shared-disk.check": check,
  "shared-disk.prepare": prepare,
  "shared-disk.format": format,
  "shared-disk.find": find,
  "shared-disk.erase": erase,
  "shared-disk.check-reservations": checkReservations,
} as const;
