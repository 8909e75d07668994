import { mkdir, open, readdir, readFile, realpath, rm, rmdir, stat } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import {
  ATTACH_FILE,
  attachScript,
  attachService,
  fileInService,
  refillTimer,
} from "@/features/storage/replicated-disks/compiler/disk-file-units";
import { FILE_DEVICES, spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 130_000 };
const UNITS = "/etc/systemd/system";
const PREFIX = "understudy-disk-file-";

const unitOf = (device: string, type: "service" | "timer") => `${PREFIX}${basename(device)}.${type}`;

/** The units are the only record of the files. */
export const listFileDevices = async (): Promise<string[]> =>
  (await readdir(UNITS).catch(ifMissing([])))
    .filter((unit) => unit.startsWith(PREFIX) && unit.endsWith(".service"))
    .map((unit) => `${FILE_DEVICES}/${basename(unit, ".service").slice(PREFIX.length)}`);

/** null: the device is not made of a file. */
export const fileBelow = async (device: string): Promise<string | null> =>
  spaceKindOf(device) === "file"
    ? fileInService(await readFile(`${UNITS}/${unitOf(device, "service")}`, "utf8").catch(ifMissing("")))
    : null;

/** Empty if the device is not attached. */
export const readLoop = (device: string, attribute: "dio" | "backing_file"): Promise<string> =>
  realpath(device)
    .then((loop) => readFile(`/sys/block/${basename(loop)}/loop/${attribute}`, "utf8"))
    .then((text) => text.trim(), ifMissing(""));

export async function makeDiskFile(
  device: string,
  folder: string,
  bytes: number,
  sectorBytes: number,
): Promise<void> {
  const file = `${folder}/${basename(device)}.img`;
  const [service, timer] = [unitOf(device, "service"), unitOf(device, "timer")];
  await writeAtomically(`${UNITS}/${service}`, attachService(file, device, sectorBytes), 0o644);
  await writeAtomically(`${UNITS}/${timer}`, refillTimer, 0o644);
  await writeAtomically(ATTACH_FILE, attachScript, 0o644);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeAtomically(file, "", 0o600);
  await allocate(file, bytes);
  await runCommand("systemctl", ["enable", service], SLOW);
  await runCommand("systemctl", ["start", service], SLOW);
  // The links that enable the unit must survive a crash.
  await runCommand("sync", ["--file-system", UNITS], SLOW);
  // Through the page cache, every write would need memory twice.
  if ((await readLoop(device, "dio")) !== "1")
    throw problemError({ code: "space.no-direct-io", params: { folder } });
}

/** The timer runs only while the file holds a copy (L5). Other devices have none. */
export async function switchRefill(device: string, verb: "enable" | "disable"): Promise<void> {
  if (await fileBelow(device))
    await runCommand("systemctl", [verb, "--now", "--no-reload", unitOf(device, "timer")], SLOW);
}

/** DRBD finds its metadata by the size, so the size changes only after all space is allocated. */
async function allocate(file: string, bytes: number): Promise<void> {
  const { size } = await stat(file);
  const handle = await open(file, "r+");
  try {
    await runCommand("fallocate", ["--keep-size", "--length", `${bytes}`, file], SLOW);
    await handle.truncate(Math.max(size, bytes));
    await handle.sync();
  } catch (thrown) {
    await handle.truncate(size);
    throw thrown;
  } finally {
    await handle.close();
  }
}

export async function growDiskFile(device: string, file: string, bytes: number): Promise<void> {
  await allocate(file, bytes);
  await runCommand("losetup", ["--set-capacity", await realpath(device)], SLOW);
}

/** Also removes a file that was half made. */
export async function removeDiskFile(device: string): Promise<void> {
  const file = await fileBelow(device);
  if (file === null) return;
  const units = [unitOf(device, "timer"), unitOf(device, "service")];
  for (const unit of units)
    await runCommand("systemctl", ["disable", "--now", "--no-reload", unit], { ...SLOW, accept: "any" });
  // The kernel adds a remark to the name of a deleted file.
  if ((await readLoop(device, "backing_file")).includes(basename(file)))
    await runCommand("losetup", ["--detach", await realpath(device)], SLOW);
  for (const path of [device, file, ...units.map((unit) => `${UNITS}/${unit}`)])
    await rm(path, { force: true });
  // It stays while it has other files.
  await rmdir(dirname(file)).catch(() => {});
  if ((await listFileDevices()).length === 0) await rm(ATTACH_FILE, { force: true });
  await runCommand("systemctl", ["daemon-reload"], SLOW);
  await runCommand("systemctl", ["reset-failed", ...units], { ...SLOW, accept: "any" });
}
