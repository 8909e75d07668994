import { createHash } from "node:crypto";
import { access, mkdir, readFile, rm } from "node:fs/promises";
import { removeWitnessKeys, resetQdevicePriority } from "@/agent/corosync/qdevice";
import { emptyDirectory } from "@/agent/empty-directory";
import { disableSbd } from "@/agent/fencing/sbd-service";
import { endTwoNodeMode } from "@/agent/fencing/two-node-mode";
import { leaveEndedEngine, restartEndedEngine } from "@/agent/host/engine-restarts";
import { readExistingCluster } from "@/agent/host/existing-cluster";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { leaveApplications } from "@/agent/tasks/follow-cluster";
import { stopEngine } from "@/agent/tasks/run-engine";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { isEncrypted } from "@/compiler/corosync-conf/encryption";
import { clusterNameIn } from "@/compiler/corosync-conf/engine-name";
import { agentFeatures } from "@/features/agent";
import type { TaskInput } from "@/protocol/agent-task";
import { partsOf } from "@/protocol/feature-list";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

export const writeConfiguration: Executor<"cluster.write-configuration"> = async (input) => {
  if (clusterNameIn(input.corosyncConf) !== input.clusterName) {
    throw problemError({ code: "cluster.wrong-name", params: { cluster: input.clusterName } });
  }
  const existing = await readExistingCluster();
  if (existing.corosyncConf && !mayReplace(existing.name, input)) throw clusterExists(existing.name);
  const hasKey = await access(paths.authkey).then(
    () => true,
    () => false,
  );
  if (input.authkey === null && !hasKey && isEncrypted(input.corosyncConf)) {
    throw problemError({ code: "cluster.no-authkey" });
  }
  await mkdir("/etc/corosync", { recursive: true, mode: 0o755 });
  if (input.authkey !== null)
    await writeAtomically(paths.authkey, Buffer.from(input.authkey, "base64"), 0o400);
  await requireTaken(input.corosyncConf);
  // A cluster that was made elsewhere keeps what it has.
  if (!existing.corosyncConf) await restartEndedEngine();
  await writeAtomically(paths.corosyncConf, input.corosyncConf, 0o644);
  await endTwoNodeMode();
  return {};
};

/**
 * Whether the corosync.conf here is of the console's cluster. Many clusters have no name, so a file without one is only
 * replaced where the console knows that it is there.
 */
export const mayReplace = (
  existing: string | null,
  { clusterName, replaces }: Pick<TaskInput<"cluster.write-configuration">, "clusterName" | "replaces">,
): boolean => (existing ?? "") === replaces || (existing !== null && existing === clusterName);

/** Corosync's own check, on a file beside: what it does not take never stands in the place of what it does. */
async function requireTaken(corosyncConf: string): Promise<void> {
  const draft = `${paths.corosyncConf}.draft`;
  await writeAtomically(draft, corosyncConf, 0o644);
  try {
    const { exitCode, stderr } = await runCommand("corosync", ["-t", "-c", draft], { accept: "any" });
    if (exitCode !== 0) throw refused(stderr);
  } finally {
    await rm(draft, { force: true });
  }
}

const refused = (said: string) =>
  problemError({ code: "corosync-conf.refused", detail: { text: said.trim().slice(-2000) } });

const clusterExists = (name: string | null) =>
  new ProblemError({
    code: "cluster.exists",
    message: `This server has the configuration of another cluster${name ? ` (${name})` : ""} already. Nothing was changed; destroy that cluster first, or leave this server out.`,
    params: { cluster: name ?? "" },
  });

export const removeCluster: Executor<"cluster.remove"> = async ({ clusterName, seconds }, context) => {
  const existing = await readExistingCluster();
  if (existing.corosyncConf && (existing.name ?? "") !== clusterName) throw clusterExists(existing.name);
  await stopEngine(seconds, context);
  context.step("task.cluster.remove.remove");
  await leaveApplications(context.remainingMs());
  await Promise.all([
    removeWitnessKeys(),
    resetQdevicePriority(),
    leaveEndedEngine(),
    disableSbd(),
    ...partsOf(agentFeatures, "leave").map((leave) => leave(context.remainingMs())),
    emptyDirectory(paths.cib),
    emptyDirectory(paths.policyEngine),
    emptyDirectory(paths.corosyncState),
  ]);
  // Last: corosync.conf tells the console that the server is not clean yet, and the key proves whose it is.
  await rm(paths.authkey, { force: true });
  await rm(paths.corosyncConf, { force: true });
  return {};
};

export const readAuthkey: Executor<"cluster.read-authkey"> = async () => ({
  authkey: (await readFile(paths.authkey)).toString("base64"),
});

export const readConfiguration: Executor<"cluster.read-configuration"> = async () => ({
  corosyncConf: await readFile(paths.corosyncConf, "utf8").catch((thrown: NodeJS.ErrnoException) => {
    throw thrown.code === "ENOENT" ? confMissing() : thrown;
  }),
  authkeyFingerprint: await readKeyFingerprint(),
});

const confMissing = () => problemError({ code: "corosync-conf.missing" });

/** SHA-256 of the cluster's key, hex; null: there is none. */
export const readKeyFingerprint = (): Promise<string | null> =>
  readFile(paths.authkey).then(
    (key) => createHash("sha256").update(key).digest("hex"),
    () => null,
  );
