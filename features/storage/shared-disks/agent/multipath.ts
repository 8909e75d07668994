import { existsSync } from "node:fs";
import { readDisks } from "@/agent/host/disks";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { readIscsiLayout } from "@/features/storage/shared-disks/agent/layouts";
import { sessionsWith } from "@/features/storage/shared-disks/agent/read-iscsi";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 90_000 };
const WAIT_S = 30;
const SETTINGS_FILE = "/etc/multipath.conf";
const STRICT = `# Made by Understudy. Only disks that were registered with "multipath -a" get a multipath device.
defaults {
  find_multipaths strict
}
`;

const pathsOf = async (target: string) =>
  (await sessionsWith(target)).flatMap(({ disks }) => disks.map((name) => `/dev/${name}`));

/** For each path, the multipath device that it belongs to. */
const mapsOf = async (target: string) =>
  Promise.all(
    (await pathsOf(target)).map(
      async (path) => (await readDisks(path)).find(({ type }) => type === "mpath")?.name,
    ),
  );

export const joinPaths: Executor<"iscsi.join-paths"> = async ({ target }, context) => {
  const late = () => problemError({ code: "iscsi.no-multipath", params: { target } });
  await waitUntil(
    context,
    WAIT_S,
    async () => (await sessionsWith(target)).every(({ disks }) => disks.length > 0),
    late,
  );
  await runCommand("udevadm", ["settle"], SLOW);
  await runCommand("modprobe", ["dm_multipath"], SLOW);
  await takeOnlyRegisteredDisks();
  for (const path of await pathsOf(target)) await runCommand("multipath", ["-a", path], SLOW);
  await runCommand("systemctl", ["enable", "--now", "multipathd.service"], SLOW);
  await runCommand("multipathd", ["reconfigure"], SLOW);
  await waitUntil(context, WAIT_S, async () => (await mapsOf(target)).every(Boolean), late);
  await runCommand("sync", ["--file-system", "/etc"], SLOW);
  return {};
};

/** A server that already uses multipath keeps its settings. */
async function takeOnlyRegisteredDisks(): Promise<void> {
  if ((await readIscsiLayout()).isMultipathStrict || existsSync(SETTINGS_FILE)) return;
  const { exitCode } = await runCommand("systemctl", ["is-active", "multipathd.service"], { accept: "any" });
  if (exitCode !== 0) await writeAtomically(SETTINGS_FILE, STRICT, 0o644);
}

/** A multipath device without paths would block every program that reads it. */
export async function removeMaps(target: string): Promise<void> {
  for (const map of new Set(await mapsOf(target))) if (map) await runCommand("multipath", ["-f", map], SLOW);
}
