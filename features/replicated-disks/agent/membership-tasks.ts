import { existsSync } from "node:fs";
import os from "node:os";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { requireDrbd, usedByDrbd } from "@/features/replicated-disks/agent/disk-check";
import { isUp } from "@/features/replicated-disks/agent/end-replication";
import {
  fileOf,
  readOwnFile,
  requireOwnFile,
  writeHandler,
  writeOwnFile,
} from "@/features/replicated-disks/agent/own-file";
import { isApart, volumesOf } from "@/features/replicated-disks/agent/volumes";
import { drbdFile } from "@/features/replicated-disks/compiler/drbd-file";
import { layoutIn, withCopies, withSettings } from "@/features/replicated-disks/compiler/edit-drbd-file";
import type { TaskInput } from "@/protocol/agent-task";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 120_000 };

const prepareCopy: Executor<"drbd.prepare-copy"> = async ({ drbd, minor, port, copies, settings }) => {
  if (!copies.some(({ hostname }) => hostname === os.hostname()))
    throw problemError({ code: "disk.no-copy", params: { disk: drbd, node: os.hostname() } });
  const version = await requireDrbd();
  if (await isUp(drbd)) throw problemError({ code: "disk.name-used", params: { drbd } });
  if ((await readOwnFile(drbd)) === null) {
    const used = usedByDrbd((await runCommand("drbdadm", ["dump", "all"])).stdout);
    if (existsSync(fileOf(drbd)) || used.names.includes(drbd))
      throw problemError({ code: "disk.name-used", params: { drbd } });
    if (used.minors.includes(minor) || used.ports.includes(port))
      throw problemError({ code: "disk.numbers-used", params: { drbd, minor, port: `${port}` } });
  }
  await writeHandler();
  await writeOwnFile(drbd, withSettings(drbdFile(drbd, minor, port, copies, version), settings));
  return {};
};

export const setCopies = async ({ drbd, copies }: TaskInput<"drbd.set-copies">) => {
  const file = await requireOwnFile(drbd);
  const addresses = new Set(layoutIn(file)?.copies.map(({ address }) => address));
  const isRunning = await isUp(drbd);
  // drbdadm finds the connection by the addresses in the file, so it must end before they change.
  if (isRunning && copies.some(({ address }) => !addresses.has(address)))
    await runCommand("drbdadm", ["disconnect", drbd], { ...SLOW, accept: "any" });
  await writeOwnFile(drbd, withCopies(file, copies));
  if (isRunning && (await volumesOf(drbd)).some(isApart))
    await runCommand("drbdadm", ["connect", drbd], SLOW);
  return {};
};

/** Executors of the tasks with which a disk follows its nodes. */
export const membershipExecutors = {
  "drbd.prepare-copy": prepareCopy,
  "drbd.set-copies": setCopies,
} as const;
