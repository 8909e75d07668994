import { setTimeout as pause } from "node:timers/promises";
import { describeMachine } from "@/bench/failover/machine";
import { makeOurCluster } from "@/bench/failover/our-cluster";
import { quantile } from "@/bench/failover/quantile";
import { type ChangeDelay, changeDelay } from "@/bench/idle/change-delay";
import { LiveListener } from "@/bench/idle/live-listener";
import { sharesOf, type Used, usedByAgentProcesses, usedByGroups } from "@/bench/idle/processor-share";
import { writeReport } from "@/bench/report";
import type { LabHost } from "@/lab/lab";
import { openStand } from "@/lab/stand/stand";

/** Pause between the last change of the cluster and a measurement. */
const SETTLE_MS = 15_000;
const ROUNDS = 10;

/**
 * `npm run bench -- idle`: how much of a processor the agent, Corosync, Pacemaker and systemd use on an idle cluster, what
 * the last three use without the agent, and how soon the console and browsers know of a change. Writes
 * test-results/bench-idle.json.
 */
export async function benchIdle({ seconds }: { seconds: number }): Promise<void> {
  const say = (line: string) => console.log(line);
  const stand = await openStand({
    name: `bench-${process.pid}`,
    servers: 2,
    onProgress: say,
    settings: { LOG_LEVEL: "debug" },
  });
  const live = new LiveListener(stand);
  try {
    const { hosts } = stand.lab;
    await makeOurCluster(stand, hosts, "ours, LAN-safe", 0);
    await pause(SETTLE_MS);
    say(`measuring for ${seconds} s`);
    const [withAgent, agent] = await sharesDuring(seconds, hosts, [usedByGroups, usedByAgentProcesses]);
    console.table(withAgent);
    console.table(agent);

    const delays: ChangeDelay[] = [];
    for (let round = 0; round < ROUNDS; round++)
      for (const host of hosts) delays.push(await changeDelay(stand, live, host));
    const delay = {
      report: summary(delays.map(({ reportMs }) => reportMs)),
      browser: summary(delays.map(({ browserMs }) => browserMs)),
    };
    console.table(delay);

    await Promise.all(hosts.map((host) => host.run(["systemctl", "stop", "understudy-agent"])));
    await pause(SETTLE_MS);
    say(`measuring for ${seconds} s without the agent`);
    const [withoutAgent] = await sharesDuring(seconds, hosts, [usedByGroups]);
    console.table(withoutAgent);

    const shares = { withAgent, agent, withoutAgent };
    const report = { ...(await describeMachine()), seconds, shares, delay, delays };
    await writeReport("bench-idle", report);
  } finally {
    live.close();
    await stand.close();
  }
}

const summary = (values: readonly number[]) => ({
  n: values.length,
  p50Ms: quantile(values, 0.5),
  p95Ms: quantile(values, 0.95),
  maxMs: quantile(values, 1),
});

/** Node → shares of a processor during the next seconds, for each way of reading. */
async function sharesDuring(
  seconds: number,
  hosts: readonly LabHost[],
  readings: readonly ((host: LabHost) => Promise<Used>)[],
): Promise<Record<string, Record<string, number>>[]> {
  const readAll = () => Promise.all(readings.map((read) => Promise.all(hosts.map(read))));
  const begun = performance.now();
  const before = await readAll();
  await pause(seconds * 1000);
  const after = await readAll();
  const elapsedMs = performance.now() - begun;
  return readings.map((_, reading) =>
    Object.fromEntries(
      hosts.map(({ name }, host) => {
        const [from, to] = [before[reading]?.[host], after[reading]?.[host]];
        return [name, sharesOf(from ?? new Map(), to ?? new Map(), elapsedMs)];
      }),
    ),
  );
}
