import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { RECORDED_CLUSTER, RECORDED_NODES, type Step, writeRecording } from "@/bench/scale/recording";
import { makeWebCluster, openStand } from "@/lab/stand/stand";
import { agentToConsole } from "@/protocol/agent-messages";
import { eventKindSchema } from "@/protocol/event";

/** Agents sample their load once a minute. */
const IDLE_MS = 60_000;

/** Records what the agents of four real hosts send, for `bench -- scale`. */
export async function recordCluster(): Promise<void> {
  const stand = await openStand({
    name: "scale-record",
    servers: 4,
    settings: { DEBUG: "socket.io:socket" },
  });
  try {
    const { client, lab } = stand;
    const { id } = await makeWebCluster(stand, { name: RECORDED_CLUSTER, hosts: RECORDED_NODES });
    const healthyOwner = (not?: string) =>
      client.waitForState("a healthy cluster", 180, ({ clusters }) => {
        const owner = clusters[id]?.groups.Web?.owner;
        return clusters[id]?.state === "up" && owner !== not && owner;
      });
    const owner = lab.host(await healthyOwner());
    const corosyncConf = await owner.run(["cat", "/etc/corosync/corosync.conf"]);
    const cib = (await owner.run(["cibadmin", "--query"])).replaceAll(lab.powerSwitch.password, "removed");
    const began = Date.now();
    await pause(IDLE_MS);
    await owner.crash();
    const crashed = Date.now();
    await healthyOwner(owner.name);
    const events = await client.call("listEvents", { query: { clusterId: id, limit: "200" } });
    const steps: Step[] = [
      ...reportsIn(await readFile(stand.console.logFile, "utf8")),
      ...events.flatMap((event) => {
        const kind = eventKindSchema.safeParse(event.kind).data;
        return kind ? { at: event.storedAt, node: event.reporter, event: { ...event, kind } } : [];
      }),
      { at: crashed, node: owner.name, crash: true as const },
    ].sort((a, b) => a.at - b.at);
    const scene = (from: number, to: number) => ({
      from,
      to,
      steps: steps.filter(({ at }) => at >= from && at < to),
    });
    const start = RECORDED_NODES.map((node) => {
      const own = scene(0, began)
        .steps.filter((step) => step.node === node)
        .reverse();
      return {
        at: began,
        node,
        host: own.find(({ host }) => host)?.host,
        view: own.find(({ view }) => view)?.view,
      };
    });
    await writeRecording({
      corosyncConf,
      cib,
      start,
      idle: scene(began, began + IDLE_MS),
      failover: scene(crashed, Date.now()),
    });
  } finally {
    await stand.close();
  }
}

/** socket.io's debug output has every message that the console received. */
const reportsIn = (log: string): Step[] =>
  [...log.matchAll(/^(\S+) socket\.io:socket emitting event \["report",(.*)\]$/gm)].map(
    ([, time = "", json = ""]) => {
      const { host, view } = agentToConsole.report.parse(JSON.parse(json));
      return { at: Date.parse(time), node: view?.nodeName ?? host?.hostname ?? "", host, view };
    },
  );
