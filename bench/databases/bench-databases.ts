import type { Contestant, Pair } from "@/bench/databases/contestant";
import { makeOurDatabase } from "@/bench/databases/our-database";
import { makePaf } from "@/bench/databases/paf";
import { makePatroni } from "@/bench/databases/patroni";
import { play, type Round, type Scene } from "@/bench/databases/play";
import { describeMachine, versionsOn } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { type Goal, printGoals } from "@/bench/goals";
import { writeReport } from "@/bench/report";
import { openStand, type Stand } from "@/lab/stand/stand";

/** A fenced server must not be back within its own failover. */
const FIRMWARE_MS = 5000;
const PACKAGES = ["postgresql", "pacemaker", "patroni", "resource-agents-paf"];

const makers: Record<string, (stand: Stand, hosts: Pair) => Promise<Contestant>> = {
  ours: makeOurDatabase,
  Patroni: async ({ lab }, hosts) => makePatroni(hosts, await lab.addHost()),
  PAF: ({ lab }, hosts) => makePaf(lab, hosts),
};
const goals = [
  { scene: "crash", baseline: "Patroni", atMost: 0.2 },
  { scene: "crash", baseline: "PAF", atMost: 0.5 },
  { scene: "switch-over", baseline: "Patroni", atMost: 0.5 },
] as const;

type Played = Round & { name: string; scene: Scene };

export interface DatabaseBenchOptions {
  rounds: number;
  only: string[];
  scene?: Scene;
}

/** Exits with 1 if Understudy loses an acknowledged write. */
export async function benchDatabases(options: DatabaseBenchOptions): Promise<void> {
  const { rounds, only } = options;
  const scenes: Scene[] = options.scene ? [options.scene] : ["switch-over", "crash"];
  const chosen = Object.entries(makers).filter(([name]) => only.includes(name));
  if (chosen.length !== only.length) throw new Error(`the contestants are ${Object.keys(makers).join(", ")}`);
  const stand = await openStand({
    name: `databases-${process.pid}`,
    servers: 2 * chosen.length,
    firmwareMs: FIRMWARE_MS,
    onProgress: console.log,
  });
  try {
    const contestants = [];
    // One after the other: beside another's installation, the wizard's test would find the fence device slow.
    for (const [index, [name, make]] of chosen.entries()) {
      const hosts = stand.lab.hosts.slice(2 * index, 2 * index + 2) as Pair;
      contestants.push({
        name,
        contestant: await make(stand, hosts),
        versions: await versionsOn(hosts[0], PACKAGES),
      });
    }
    const played: Played[] = [];
    // One scene after the other, so that the hosts take turns as the primary in each.
    for (const scene of scenes)
      for (let round = 0; round < rounds; round++)
        for (const { name, contestant } of contestants) {
          if (scene === "switch-over" && !contestant.switchOver) continue;
          played.push({ name, scene, ...(await play(contestant, scene)) });
          console.log(JSON.stringify(played.at(-1)));
        }
    const versions = Object.fromEntries(contestants.map((each) => [each.name, each.versions]));
    await writeReport("bench-databases", { ...(await describeMachine()), versions, played });
    printGoals(goalsOf(played));
    if (played.some(({ name, lost }) => name === "ours" && lost > 0)) process.exitCode = 1;
  } finally {
    await stand.close();
  }
}

function goalsOf(played: Played[]): Goal[] {
  return goals.flatMap(({ scene, baseline, atMost }) => {
    const pauses = (name: string) =>
      played.filter((each) => each.name === name && each.scene === scene).map(({ pauseMs }) => pauseMs);
    const [ours, theirs] = [pauses("ours"), pauses(baseline)];
    if (ours.length === 0 || theirs.length === 0) return [];
    return {
      what: `${scene} of the primary, p95`,
      rounds: ours.length,
      measured: quantile(ours, 0.95),
      unit: "ms",
      baseline: { name: baseline, measured: quantile(theirs, 0.95) },
      limit: { atMost },
    };
  });
}
