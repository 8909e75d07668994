import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";
import { quantile } from "@/bench/failover/quantile";
import { stolenMs, usedBy } from "@/bench/scale/console-use";
import { Delays } from "@/bench/scale/delays";
import { produced } from "@/bench/scale/simulated-agent";
import type { SimulatedBrowsers } from "@/bench/scale/simulated-browsers";
import type { SimulatedCluster } from "@/bench/scale/simulated-cluster";
import type { Rates, Traffic } from "@/bench/scale/traffic";
import { inDatabase } from "@/lab/stand/console-database";
import type { ConsoleProcess } from "@/lab/stand/console-process";
import { until } from "@/lab/stand/until";

const VISIT_EVERY_MS = 10_000;

export interface Scale {
  server: ConsoleProcess;
  fleet: SimulatedCluster[];
  /** Not driven by `traffic`. */
  probed: SimulatedCluster;
  browsers: SimulatedBrowsers;
  traffic: Traffic;
}

/** Waits until the browsers show all clusters of the fleet as up, and no agent keeps an event. */
export const settled = ({ fleet, browsers }: Scale): Promise<true> =>
  until("all clusters are up and all events are stored", 180 * Math.max(1, fleet.length / 500), async () => {
    const names = new Set(fleet.map(({ name }) => name));
    const shown = Object.values(browsers.state?.clusters ?? {}).filter(({ name }) => names.has(name));
    const other = shown.find(({ state }) => state !== "up");
    if (other) throw new Error(`${other.name} is ${other.state}: ${other.reason?.fallback}`);
    if (!browsers.connected) throw new Error("not all browsers are connected");
    if (shown.length !== fleet.length) throw new Error(`browsers show ${shown.length} clusters`);
    return fleet.every(({ agents }) => agents.every(({ waiting }) => waiting.length === 0)) || null;
  });

/** Costs and delays during a time of load; without `rates`, of idle clusters. */
export async function measureLoad(scale: Scale, seconds: number, rates: Rates | null) {
  const { server, traffic, browsers } = scale;
  const counters = async () => ({
    ...(await usedBy(server)),
    at: Date.now(),
    events: produced.events,
    reports: produced.reports,
    bytes: browsers.bytes,
    simulationMs: (process.cpuUsage().user + process.cpuUsage().system) / 1000,
    stolenMs: await stolenMs(),
  });
  const before = await counters();
  const delays = new Delays(browsers, scale.probed);
  const ownDelay = monitorEventLoopDelay();
  ownDelay.enable();
  traffic.load(rates);
  const slowestVisitMs = await visitDuring(server, pause(seconds * 1000));
  delays.stop();
  ownDelay.disable();
  const after = await counters();
  traffic.load(null);
  await settled(scale);
  // The last patch may still be on its way.
  await pause(1000);
  const stored = await storedSince(server, before.at);
  const minutes = Array.from({ length: Math.ceil(seconds / 60) }, (_, minute) =>
    stored.filter(({ at }) => Math.floor((at - before.at) / 60_000) === minute),
  );
  const perSecond = (name: keyof typeof after) =>
    ((after[name] - before[name]) * 1000) / (after.at - before.at);
  return {
    eventsPerSecond: Math.round(perSecond("events")),
    reportsPerSecond: Math.round(perSecond("reports")),
    consolePercent: Math.round(perSecond("consoleMs") / 10),
    databasePercent: Math.round(perSecond("databaseMs") / 10),
    simulationPercent: Math.round(perSecond("simulationMs") / 10),
    stolenPercent: Math.round(perSecond("stolenMs") / 10),
    browserKBPerSecond: Math.round(perSecond("bytes") / 1000),
    peakMB: after.peakMB,
    reportP95Ms: quantile(delays.ofReports(), 0.95),
    eventP50Ms: quantile(delays.ofEvents(stored), 0.5),
    eventP95Ms: quantile(delays.ofEvents(stored), 0.95),
    eventP95MsByMinute: rates && minutes.map((events) => quantile(delays.ofEvents(events), 0.95)),
    // The simulation's own stalls count in the delays above.
    longestSimulationStallMs: Math.round(ownDelay.max / 1e6),
    slowestVisitMs,
    eventsLost: produced.events - before.events - stored.length,
  };
}

/** Kills the console while events arrive. All agents and browsers come back at once. */
export async function measureRestart(scale: Scale, events: number) {
  const { server, traffic } = scale;
  const before = { at: Date.now(), events: produced.events };
  traffic.load({ events, failovers: 0 });
  await pause(1000);
  await server.stop("SIGKILL");
  const killed = Date.now();
  await server.start();
  const answersAfterMs = Date.now() - killed;
  traffic.load(null);
  const allUp = settled(scale).then(() => Date.now() - killed);
  const slowestVisitMs = await visitDuring(server, allUp);
  const { consoleMs, peakMB } = await usedBy(server);
  const eventsLost = produced.events - before.events - (await storedSince(server, before.at)).length;
  return { answersAfterMs, allUpAfterMs: await allUp, consoleMs, peakMB, slowestVisitMs, eventsLost };
}

/** Signs in and loads the dashboard's page at intervals. Returns the longest time; a failure counts as infinite. */
async function visitDuring(server: ConsoleProcess, time: Promise<unknown>): Promise<number> {
  const visit = async () => {
    const began = Date.now();
    const { cookie } = await server.signIn();
    const page = await fetch(server.url, { headers: { cookie }, signal: AbortSignal.timeout(30_000) });
    await page.text();
    return page.ok ? Date.now() - began : Number.POSITIVE_INFINITY;
  };
  const visits: Promise<number>[] = [];
  const begin = () => visits.push(visit().catch(() => Number.POSITIVE_INFINITY));
  begin();
  const timer = setInterval(begin, VISIT_EVERY_MS);
  await time.finally(() => clearInterval(timer));
  return Math.max(...(await Promise.all(visits)));
}

const storedSince = ({ dataDir }: ConsoleProcess, since: number) =>
  inDatabase(dataDir, async (client) => {
    const statement = 'SELECT "id", "at" FROM "Event" WHERE "at" >= $1 ORDER BY "id"';
    const { rows } = await client.query<{ id: number; at: Date }>(statement, [new Date(since)]);
    return rows.map(({ id, at }) => ({ id, at: at.getTime() }));
  });
