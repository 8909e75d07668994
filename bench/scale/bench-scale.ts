import { chmod, mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { describeMachine } from "@/bench/failover/machine";
import { writeReport } from "@/bench/report";
import { openFleet } from "@/bench/scale/fleet";
import { measureLoad, measureRestart, settled } from "@/bench/scale/measure-scale";
import { readRecording } from "@/bench/scale/recording";
import { SimulatedBrowsers } from "@/bench/scale/simulated-browsers";
import { type Rates, Traffic } from "@/bench/scale/traffic";
import { ConsoleProcess } from "@/lab/stand/console-process";

export interface ScaleBenchOptions extends Rates {
  clusters: number;
  browsers: number;
  seconds: number;
  /** Keeps the console's data here, so that the next run need not adopt the clusters again. */
  data?: string;
}

/** After its start the console searches every cluster for drift. The phase "restart" includes that work. */
const START_WORK_MS = 20_000;
const goals = { p95Ms: 500, peakMB: 1500, visitMs: 5000 };

/** `npm run bench -- scale`: one built console against simulated agents and browsers. Exits with 1 if a goal is missed. */
export async function benchScale(options: ScaleBenchOptions): Promise<void> {
  const dataDir = options.data ? resolve(options.data) : await mkdtemp(join(tmpdir(), "understudy-scale-"));
  if (!options.data) await chmod(dataDir, 0o755); // Postgres runs as its own user
  const server = await ConsoleProcess.start({
    dataDir,
    address: "127.0.0.1",
    settings: { UNDERSTUDY_AGENT_BIND: "127.0.0.1" },
  });
  const opened: { close(): void }[] = [];
  try {
    const [client, recording] = [await server.signIn(), await readRecording()];
    console.log(`joining and adopting ${options.clusters} clusters`);
    const fleet = await openFleet(server, client, recording, options.clusters);
    const [probed, ...driven] = fleet;
    const browsers = new SimulatedBrowsers(client, options.browsers);
    const traffic = new Traffic(driven, recording);
    opened.push(traffic, browsers, ...fleet);
    if (!probed || driven.length === 0) throw new Error("the bench needs at least two clusters");
    const scale = { server, fleet, probed, browsers, traffic };
    await settled(scale);
    await pause(START_WORK_MS);
    console.log(`measuring ${server.url}`);
    const load = await measureLoad(scale, options.seconds, options);
    const idle = await measureLoad(scale, Math.min(60, options.seconds / 2), null);
    console.log({ load, idle });
    const restart = await measureRestart(scale, options.events);
    const missed = Object.entries({
      delay: Math.max(load.eventP95Ms, load.reportP95Ms) > goals.p95Ms,
      memory: Math.max(idle.peakMB, restart.peakMB) > goals.peakMB,
      "sign-in": Math.max(load.slowestVisitMs, restart.slowestVisitMs) > goals.visitMs,
      events: load.eventsLost !== 0 || restart.eventsLost !== 0,
    }).flatMap(([goal, isMissed]) => (isMissed ? goal : []));
    const machine = { ...(await describeMachine()), loadAverage: loadavg()[0] };
    console.log({ restart, machine, missed });
    const report = { machine, options, load, idle, restart, missed };
    await writeReport("bench-scale", report);
    if (missed.length > 0) process.exitCode = 1;
  } finally {
    for (const each of opened) each.close();
    await server.stop();
    if (!options.data) await rm(dataDir, { recursive: true, force: true });
  }
}
