import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { startQdevice, stopQdevice } from "@/agent/corosync/qdevice";
import { witnessVotes } from "@/agent/corosync/quorum-tool";
import { resetsWithoutQuorum } from "@/agent/fencing/sbd-service";
import { withoutStartDelay } from "@/agent/fencing/start-delay";
import { switchAtBoot } from "@/agent/host/boot-units";
import { readServices } from "@/agent/host/services";
import { passAllNodes } from "@/agent/pacemaker/cib";
import { rememberedNodes, removeNode } from "@/agent/pacemaker/crm-node";
import { writeFirstCib } from "@/agent/pacemaker/first-cib";
import { readCrmMon } from "@/agent/pacemaker/live";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { type Executor, type TaskContext, waitUntil } from "@/agent/tasks/task-context";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

async function engineState(): Promise<{ corosync: boolean; pacemaker: boolean }> {
  const services = await readServices();
  return { corosync: services.corosync.active, pacemaker: services.pacemaker.active };
}

const systemctl = (verb: "start" | "stop", unit: string, timeoutMs: number) =>
  runCommand("systemctl", [verb, `${unit}.service`], { timeoutMs });

export const startCluster: Executor<"cluster.start"> = async ({ seconds }, context) => {
  const timeoutMs = Math.min(seconds * 1000, context.remainingMs());
  await writeFirstCib();
  const services = await readServices();
  for (const unit of ["corosync", "pacemaker"] as const) {
    context.step(`task.cluster.start.${unit}`);
    // A unit that failed too often before would be refused.
    await runCommand("systemctl", ["reset-failed", `${unit}.service`], { accept: "any" });
    if (!services[unit].enabled) await switchAtBoot("enable", [`${unit}.service`], timeoutMs);
    await withoutStartDelay(() => systemctl("start", unit, timeoutMs));
  }
  const conf = await readFile(paths.corosyncConf, "utf8");
  // A replaced server gets its key for the witness only after Corosync has started.
  const lacksKey = /^\s*tls:\s*required\s*$/m.test(conf) && !existsSync(paths.witnessOnNode);
  if (namesWitness(conf) && !lacksKey) await startQdevice("start", timeoutMs);
  context.step("task.cluster.start.answer");
  await waitUntil(
    context,
    seconds,
    () =>
      readCrmMon().then(
        () => true as const,
        () => false as const,
      ),
    () => problemError({ code: "cluster.not-answering", params: { seconds } }),
  );
  return engineState();
};

/** Pacemaker first: it stops or moves what runs here while it still can. */
export async function stopEngine(seconds: number, context: TaskContext, staysEnabled = false): Promise<void> {
  const services = await readServices();
  const timeoutMs = () => Math.min(seconds * 1000, context.remainingMs());
  for (const unit of ["pacemaker", "corosync"] as const) {
    if (!services[unit].installed) continue;
    context.step(`task.cluster.stop.${unit}`);
    // Otherwise systemd stops it with Corosync, which it requires.
    if (unit === "corosync" && !staysEnabled) await stopQdevice(timeoutMs());
    if (!staysEnabled) await switchAtBoot("disable", [`${unit}.service`], timeoutMs());
    await systemctl("stop", unit, timeoutMs());
  }
}

export const stopCluster: Executor<"cluster.stop"> = async (
  { seconds, keepsVote, staysEnabled },
  context,
) => {
  if (keepsVote) await systemctl("stop", "pacemaker", Math.min(seconds * 1000, context.remainingMs()));
  else await stopEngine(seconds, context, staysEnabled);
  return engineState();
};

export const restartCluster: Executor<"cluster.restart"> = async (input, context) => {
  await waitForNeededWitness(context);
  try {
    await stopEngine(input.seconds, context, true);
  } catch (thrown) {
    // Whatever became of stopping it, it is to run.
    await startCluster(input, context);
    throw thrown;
  }
  const state = await startCluster(input, context);
  await waitForNeededWitness(context);
  return state;
};

/** While one node restarts, the others may need the witness's vote. Without it, their watchdogs would reset them. */
export async function waitForNeededWitness(context: TaskContext): Promise<void> {
  if (!(await resetsWithoutQuorum()) || !namesWitness(await readFile(paths.corosyncConf, "utf8"))) return;
  const seconds = 30;
  await waitUntil(context, seconds, witnessVotes, () =>
    problemError({ code: "witness.no-vote", params: { seconds } }),
  );
}

export const waitOnline: Executor<"cluster.wait-online"> = async ({ nodes, seconds }, context) => {
  const started = performance.now();
  let missing = nodes;
  return waitUntil(
    context,
    seconds,
    async () => {
      const view = await readCrmMon().catch(() => null);
      if (!view) return false;
      missing = nodes.filter(
        (name) => !view.nodes.some((node) => node.name === name && node.online && !node.pending),
      );
      return missing.length === 0 && view.quorate && view.dc !== null
        ? { waitedMs: Math.round(performance.now() - started), dc: view.dc }
        : false;
    },
    () =>
      new ProblemError({
        code: "cluster.not-online",
        message:
          missing.length > 0
            ? `After ${seconds} s the cluster still misses ${missing.join(", ")}. See that Corosync runs there and that the networks carry UDP between all servers.`
            : `After ${seconds} s all servers are there, but the cluster has no quorum.`,
        params: { nodes: missing.join(", "), seconds },
      }),
  );
};

export const reloadCorosync: Executor<"cluster.reload-corosync"> = async () => {
  const { exitCode, stdout, stderr } = await runCommand("corosync-cfgtool", ["-R"], { accept: "any" });
  if (exitCode !== 0) throw reloadRefused(`${stdout}${stderr}`);
  return {};
};

const reloadRefused = (said: string) =>
  problemError({ code: "corosync.reload-refused", detail: { text: said.trim() } });

/** Tried again until it holds: a controller that still thinks the node is a member keeps it, without a word. */
export const forgetNode: Executor<"cluster.forget-node"> = async ({ node, seconds }, context) => {
  // A stopped Pacemaker remembers nothing, and gets the others' CIB when it starts.
  if (!(await engineState()).pacemaker) return {};
  let online = false;
  return waitUntil(
    context,
    seconds,
    async () => {
      const known = (await readCrmMon()).nodes.find(({ name }) => name === node);
      online = known?.online ?? false;
      if (online) return false;
      if (!known && !(await rememberedNodes()).includes(node)) return {};
      // A reload of Corosync can lose the token. At the new membership the DC writes its nodes to the CIB again, and would
      // fence one whose state has just been removed. The first pass waits for the membership, and the second gives the DC time
      // for that write. Nothing confirms it.
      await passAllNodes();
      await passAllNodes();
      await removeNode(node);
      return false;
    },
    () => (online ? stillOnline(node) : stillRemembered(node, seconds)),
  );
};

const stillOnline = (node: string) => problemError({ code: "node.still-online", params: { node } });

const stillRemembered = (node: string, seconds: number) =>
  problemError({ code: "node.still-remembered", params: { node, seconds } });
