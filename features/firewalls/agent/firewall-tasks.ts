import { once } from "node:events";
import { connect } from "node:net";
import { log } from "@/agent/log";
import type { Executor } from "@/agent/tasks/task-context";
import { addRules, removeRules, updateRecords } from "@/features/firewalls/agent/change-rules";
import { openingText } from "@/features/firewalls/compiler/openings";

const PROBE_MS = 3000;

const open: Executor<"firewall.open"> = async ({ openings }) => {
  await addRules(openings);
  return {};
};

const follow: Executor<"firewall.follow"> = async ({ close, update }) => {
  const unneeded = new Set(close.map(openingText));
  await removeRules(({ opening }) => unneeded.has(openingText(opening)));
  await updateRecords(update);
  return {};
};

const probe: Executor<"firewall.probe"> = async ({ to, port }) => {
  const socket = connect(port, to);
  try {
    await once(socket, "connect", { signal: AbortSignal.timeout(PROBE_MS) });
    return { outcome: "connected" };
  } catch (error) {
    return { outcome: (error as NodeJS.ErrnoException).code === "ECONNREFUSED" ? "refused" : "blocked" };
  } finally {
    socket.destroy();
  }
};

export const firewallExecutors = {
  "firewall.open": open,
  "firewall.follow": follow,
  "firewall.probe": probe,
};

/** The server may still be another cluster's witness. Neither a failure nor many rules may keep it in its cluster: the console closes the rest. */
export const closeClusterPorts = (remainingMs: number): Promise<void> =>
  removeRules(({ opening }) => opening.witnessOf === null, remainingMs / 2).catch((error) =>
    log.warn({ error }, "the cluster's ports could not be closed"),
  );
