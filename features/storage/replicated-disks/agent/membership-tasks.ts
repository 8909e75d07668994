import os from "node:os";
import type { Executor } from "@/agent/tasks/task-context";
import { requireDrbd, requireFreeName } from "@/features/storage/replicated-disks/agent/disk-check";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { connectIpsec } from "@/features/storage/replicated-disks/agent/encryption";
import { isUp } from "@/features/storage/replicated-disks/agent/end-replication";
import {
  readOwnFile,
  requireOwnFile,
  writeHandler,
  writeOwnFile,
} from "@/features/storage/replicated-disks/agent/own-file";
import { readMemory } from "@/features/storage/replicated-disks/agent/read-memory";
import { isApart, volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import { drbdFile } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  layoutIn,
  withCopies,
  withKey,
  withSecret,
  withSettings,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { IPSEC_PORT } from "@/features/storage/replicated-disks/protocol";
import type { TaskInput } from "@/protocol/agent-task";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 120_000 };

const prepareCopy: Executor<"drbd.prepare-copy"> = async ({
  drbd,
  minor,
  port,
  copies,
  settings,
  secret = null,
  key = null,
}) => {
  if (!copies.some(({ hostname }) => hostname === os.hostname()))
    throw problemError({ code: "disk.no-copy", params: { disk: drbd, node: os.hostname() } });
  const version = await requireDrbd();
  if (await isUp(drbd)) throw problemError({ code: "disk.name-used", params: { drbd } });
  if ((await readOwnFile(drbd)) === null) {
    const used = await requireFreeName(drbd);
    if (used.minors.includes(minor) || used.ports.includes(port))
      throw problemError({ code: "disk.numbers-used", params: { drbd, minor, port: `${port}` } });
  }
  await writeHandler();
  await writeOwnFile(
    drbd,
    withSecret(
      withSettings(withKey(drbdFile(drbd, minor, port, copies, version), key), settings, await readMemory()),
      secret,
    ),
  );
  return {};
};

export const setCopies = async ({ drbd, copies }: TaskInput<"drbd.set-copies">) => {
  const file = await requireOwnFile(drbd);
  const addresses = new Set(layoutIn(file)?.copies.map(({ address }) => address));
  const isRunning = await isUp(drbd);
  // drbdadm finds the connection by the addresses in the file, so it must end before they change.
  if (isRunning && copies.some(({ address }) => !addresses.has(address)))
    await drbdadm(["disconnect", drbd], { ...SLOW, accept: "any" });
  await writeOwnFile(drbd, withCopies(file, copies));
  if (isRunning && (await volumesOf(drbd)).some(isApart)) await drbdadm(["connect", drbd], SLOW);
  return {};
};

/** DRBD 8.4 takes new options from its file only with `adjust`. That also connects a copy that was refused for its secret. */
const setSecret: Executor<"drbd.set-secret"> = async ({ drbd, secret }) => {
  const file = await requireOwnFile(drbd);
  const isRunning = await isUp(drbd);
  const plan = isRunning ? (await drbdadm(["--dry-run", "adjust", drbd], SLOW)).stdout : "";
  if (/^\S+ (attach|detach|disconnect|down|del-\w+) /m.test(plan))
    throw problemError({ code: "disk.not-adjusted", params: { drbd } });
  if (secret === undefined) return {};
  await writeOwnFile(drbd, withSecret(file, secret));
  try {
    // Both fail if the file is no longer valid.
    await drbdadm([isRunning ? "adjust" : "dump", drbd], SLOW);
  } catch (thrown) {
    await writeOwnFile(drbd, file);
    throw thrown;
  }
  return {};
};

/** strongSwan keeps its present connection, and uses a new key for the next one. */
const setKey: Executor<"drbd.set-key"> = async ({ drbd, key }) => {
  await writeOwnFile(drbd, withKey(await requireOwnFile(drbd), key));
  return {};
};

const tryKey: Executor<"drbd.try-key"> = async ({ drbd }) => {
  await connectIpsec(await requireOwnFile(drbd)).catch((cause) => {
    throw problemError({ code: "disk.ipsec-blocked", params: { port: `${IPSEC_PORT}` } }, { cause });
  });
  return {};
};

/** Executors of the tasks with which a disk follows its nodes. */
export const membershipExecutors = {
  "drbd.prepare-copy": prepareCopy,
  "drbd.set-copies": setCopies,
  "drbd.set-secret": setSecret,
  "drbd.set-key": setKey,
  "drbd.try-key": tryKey,
} as const;
