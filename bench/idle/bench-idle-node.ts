import { setTimeout as pause } from "node:timers/promises";
import { describeMachine } from "@/bench/failover/machine";
import { printGoals } from "@/bench/goals";
import {
  ENDED_UNITS,
  sharesOf,
  type Used,
  usedByAgentProcesses,
  usedByDetachedPrograms,
  usedByUnits,
} from "@/bench/idle/processor-share";
import { timeResourceAgents, usedByResourceAgents } from "@/bench/idle/timed-resource-agents";
import { writeReport } from "@/bench/report";
import type { LabHost } from "@/lab/lab";
import { openStand } from "@/lab/stand/stand";
import { makeThreeApplications } from "@/lab/stand/three-applications";

const SETTLE_MS = 15_000;

interface IdleNodeOptions {
  rounds: number;
  seconds: number;
}

interface Reading {
  at: number;
  programs: Used;
  agent: Used;
}

/** On these hosts, only the synchronised folder uses SSH. */
const isOurs = (name: string) =>
  name.includes("understudy") || ["ssh.service", "user.slice", ENDED_UNITS].includes(name);

/** `npm run bench -- idle-node`: what all our programs use of a processor on idle nodes with a database, a folder and a farm. */
export async function benchIdleNode({ rounds, seconds }: IdleNodeOptions): Promise<void> {
  const stand = await openStand({ name: `bench-${process.pid}`, servers: 2, onProgress: console.log });
  try {
    const { hosts } = stand.lab;
    const id = await makeThreeApplications(stand, "idle", async () => {}, { isLikeWizard: true });
    const requireOnline = (withinSeconds: number) =>
      stand.client.waitForState("all groups online", withinSeconds, ({ clusters }) => {
        const cluster = clusters[id];
        return cluster && Object.values(cluster.groups).every(({ state }) => state === "online");
      });
    await Promise.all(hosts.map(timeResourceAgents));
    await requireOnline(60);
    await pause(SETTLE_MS);
    console.log(`measuring for ${rounds * seconds} s`);
    const nodes = await Promise.all(hosts.map((host) => measure(host, { rounds, seconds })));
    await requireOnline(1);
    for (const part of ["ours", "agent", "others"] as const) {
      const names = new Set(nodes.flatMap((node) => Object.keys(node[part])));
      console.table(
        [...names].map((name) => ({
          [part]: name,
          ...Object.fromEntries(nodes.map((node) => [node.name, node[part][name] ?? 0])),
        })),
      );
    }
    printGoals(
      nodes.map(({ name, total }) => ({
        what: `all our programs on ${name}`,
        rounds,
        measured: total,
        unit: "% of a core",
        limit: { atMost: 5 },
      })),
    );
    await writeReport("bench-idle-node", { ...(await describeMachine()), seconds, nodes });
  } finally {
    await stand.close();
  }
}

async function measure(host: LabHost, { rounds, seconds }: IdleNodeOptions) {
  const first = await read(host);
  const totals: number[] = [];
  let last = first;
  while (totals.length < rounds) {
    await pause(seconds * 1000);
    const next = await read(host);
    totals.push(between(last, next).total);
    last = next;
  }
  return { name: host.name, ...between(first, last), totals };
}

const read = async (host: LabHost): Promise<Reading> => ({
  at: performance.now(),
  programs: new Map([
    ...(await usedByUnits(host)),
    ...(await usedByDetachedPrograms(host)),
    ...(await usedByResourceAgents(host)),
  ]),
  agent: await usedByAgentProcesses(host),
});

function between(from: Reading, to: Reading) {
  // A unit may exist in only one reading. Once it has ended, its whole time is in ENDED_UNITS.
  const zeros = [...from.programs.keys(), ...to.programs.keys()].map((name): [string, number] => [name, 0]);
  const padded = ({ programs }: Reading) => new Map([...zeros, ...programs]);
  const shares = Object.entries(sharesOf(padded(from), padded(to), to.at - from.at)).filter(
    ([, share]) => share !== 0,
  );
  const ours = shares.filter(([name]) => isOurs(name));
  return {
    total: ours.reduce((sum, [, share]) => sum + share, 0),
    ours: Object.fromEntries(ours),
    others: Object.fromEntries(shares.filter(([name]) => !isOurs(name))),
    agent: sharesOf(from.agent, to.agent, to.at - from.at),
  };
}
