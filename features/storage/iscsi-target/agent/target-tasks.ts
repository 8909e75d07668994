import { lstat, rm, statfs } from "node:fs/promises";
import os from "node:os";
import { dirname, join } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { requireMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { serialSchema } from "@/features/storage/iscsi-target/protocol";
import { ISCSI_PORT } from "@/protocol/iscsi-names";
import { problemError } from "@/protocol/phrase";

const MIB = 1024 ** 2;

const check: Executor<"iscsi-target.check"> = async ({ address }) => {
  const { exitCode } = await runCommand("modprobe", ["--all", "target_core_file", "iscsi_target_mod"], {
    timeoutMs: 60_000,
    accept: "any",
  });
  if (exitCode !== 0) throw problemError({ code: "target.no-module", params: { kernel: os.release() } });
  const { stdout } = await runCommand("ss", ["--no-header", "--numeric", "--listening", "--tcp"]);
  const taken = ["*", "0.0.0.0", "[::]", address, `[${address}]`].map((each) => `${each}:${ISCSI_PORT}`);
  if (stdout.split(/\s+/).some((word) => taken.includes(word)))
    throw problemError({ code: "target.port-taken" });
  return {};
};

async function fileOf({ resource, target }: { resource: string; target: string }): Promise<string> {
  const disk = await requireClusterDisk(resource);
  await requireMounted(disk);
  return join(await makePrivateFolder(join(disk.mountPoint, "luns")), target);
}

/** The resource agent writes it. No target's name contains `@`. */
const serialFileOf = (lun: string) => `${lun}@serial`;

async function readSerial(lun: string): Promise<string | undefined> {
  const { stdout } = await runCommand("cat", [serialFileOf(lun)], { accept: [0, 1] });
  return serialSchema.safeParse(stdout).data;
}

const makeLun: Executor<"iscsi-target.make-lun"> = async ({ sizeMib, ...lun }, context) => {
  const file = await fileOf(lun);
  const { size = 0 } = (await lstat(file).catch(() => null)) ?? {};
  if (size === sizeMib * MIB) return { file, isNew: false, serial: await readSerial(file) };
  if (size > 0) throw problemError({ code: "target.lun-exists", params: { file, size: size / MIB } });
  const { bavail, bsize } = await statfs(dirname(file));
  const free = Math.floor((bavail * bsize) / MIB);
  if (sizeMib > free) throw problemError({ code: "target.no-room", params: { free } });
  await rm(serialFileOf(file), { force: true });
  try {
    // Allocated now, so that other files cannot take its room.
    await runCommand("fallocate", ["--length", `${sizeMib}MiB`, file], { timeoutMs: context.remainingMs() });
    await runCommand("sync", ["--file-system", file], { timeoutMs: context.remainingMs() });
  } catch (thrown) {
    await rm(file, { force: true });
    throw thrown;
  }
  return { file, isNew: true };
};

const removeLun: Executor<"iscsi-target.remove-lun"> = async (lun) => {
  await rm(await fileOf(lun), { force: true });
  return {};
};

export const targetExecutors = {
  "iscsi-target.check": check,
  "iscsi-target.make-lun": makeLun,
  "iscsi-target.remove-lun": removeLun,
} as const;
