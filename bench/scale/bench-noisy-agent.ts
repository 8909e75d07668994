import { type ChildProcess, fork } from "node:child_process";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { describeMachine } from "@/bench/failover/machine";
import { writeReport } from "@/bench/report";
import { openFleet } from "@/bench/scale/fleet";
import { clustersWithoutGap } from "@/bench/scale/history-gaps";
import { measureLoad, type Scale, settled } from "@/bench/scale/measure-scale";
import type { Noise } from "@/bench/scale/noisy-agent";
import { readRecording } from "@/bench/scale/recording";
import { SimulatedBrowsers } from "@/bench/scale/simulated-browsers";
import { Traffic } from "@/bench/scale/traffic";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { until } from "@/lab/stand/until";

export interface NoisyBenchOptions {
  clusters: number;
  seconds: number;
}

const rates = { events: 100, failovers: 6 };
const NOISY_AGENT = "bench/scale/noisy-agent.ts";
const BROWSERS = 5;
/** After its start the console searches every cluster for drift. */
const START_WORK_MS = 5000;
const RATIO_AT_MOST = 2;

/** `npm run bench -- noisy-agent`: what one agent that sends all that it can costs the other clusters. Exits with 1 if a goal is missed. */
export async function benchNoisyAgent(options: NoisyBenchOptions): Promise<void> {
  const dataDir = await mkdtemp(join(tmpdir(), "understudy-noisy-"));
  await chmod(dataDir, 0o755); // Postgres runs as its own user
  const settings = { UNDERSTUDY_AGENT_BIND: "127.0.0.1" };
  const server = await ConsoleProcess.start({ dataDir, address: "127.0.0.1", settings });
  const opened: { close(): void }[] = [];
  // They load their code now, and wait for their phase.
  const agents = { steady: fork(NOISY_AGENT), flood: fork(NOISY_AGENT) };
  try {
    const [client, recording] = [await server.signIn(), await readRecording()];
    console.log(`joining and adopting ${options.clusters + 1} clusters`);
    const [noisy, ...fleet] = await openFleet(server, client, recording, options.clusters + 1);
    const [probed, ...driven] = fleet;
    const { host, view } = noisy?.agents[0]?.latest ?? {};
    const identity = noisy?.identities[0];
    noisy?.close();
    const browsers = new SimulatedBrowsers(client, BROWSERS);
    const traffic = new Traffic(driven, recording);
    opened.push(traffic, browsers, ...fleet);
    if (!noisy || !identity || !host || !view || !probed || driven.length === 0)
      throw new Error("the bench needs at least two other clusters");
    const scale = { server, fleet, probed, browsers, traffic };
    await settled(scale);
    await pause(START_WORK_MS);

    const from = Date.now();
    const noise = { port: server.agentPort, identity, host, view, cib: noisy.cib };
    const quiet = await measureLoad(scale, options.seconds, rates);
    const steady = await measureBeside(scale, options.seconds, agents.steady, { ...noise, manner: "steady" });
    const hasDrift = Object.values(browsers.state?.clusters ?? {}).some(
      ({ name, drift }) => name === noisy.name && drift,
    );
    const flood = await measureBeside(scale, options.seconds, agents.flood, { ...noise, manner: "flood" });
    const to = Date.now();
    const shown = Object.values(browsers.state?.clusters ?? {});
    const ids = shown.filter(({ name }) => name !== noisy.name).map(({ id }) => id);
    const isComplete = async () => (await clustersWithoutGap(dataDir, ids, from, to)) === fleet.length;
    const hasHistory = await until("the history is complete", 15, isComplete).catch(() => false);

    const ratios = {
      steady: steady.eventP95Ms / quiet.eventP95Ms,
      flood: flood.eventP95Ms / quiet.eventP95Ms,
    };
    const missed = Object.entries({
      delay: !(Math.max(ratios.steady, ratios.flood) <= RATIO_AT_MOST),
      events: [quiet, steady, flood].some(({ eventsLost }) => eventsLost !== 0),
      history: !hasHistory,
      noise: !hasDrift || steady.shownAs !== "connected" || flood.shownAs !== "reason.agent-too-fast",
    }).flatMap(([goal, isMissed]) => (isMissed ? goal : []));
    const machine = { ...(await describeMachine()), loadAverage: loadavg()[0] };
    const report = { machine, options, quiet, steady, flood, ratios, missed };
    console.log(report);
    await writeReport("bench-noisy-agent", report);
    if (missed.length > 0) process.exitCode = 1;
  } finally {
    for (const each of opened) each.close();
    for (const agent of Object.values(agents)) agent.kill();
    await server.stop();
    await rm(dataDir, { recursive: true, force: true });
  }
}

async function measureBeside(scale: Scale, seconds: number, agent: ChildProcess, noise: Noise) {
  let noisyRounds = 0;
  agent.on("message", () => noisyRounds++);
  agent.send(noise);
  const server = () => scale.browsers.state?.servers[noise.identity.serverId];
  const began = Date.now();
  await until("the noisy agent is heard", 60, async () => (server()?.heardAt ?? 0) >= began);
  const measured = await measureLoad(scale, seconds, rates);
  const shownAs = server()?.reason?.code ?? server()?.connection;
  agent.kill();
  return { ...measured, noisyRounds, shownAs };
}
