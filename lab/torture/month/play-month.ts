import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { bringBack } from "@/lab/torture/month/follow-advice";
import { Scene, SERVERS } from "@/lab/torture/month/scene";
import { commands } from "@/lab/torture/month/steps/commands";
import { faults } from "@/lab/torture/month/steps/faults";
import { membership } from "@/lab/torture/month/steps/membership";
import type { Step, Turn } from "@/lab/torture/month/steps/step";
import { databaseSubject } from "@/lab/torture/month/subjects/database";
import { folderSubject } from "@/lab/torture/month/subjects/folder";
import type { Subject } from "@/lab/torture/month/subjects/subject";
import { oneOf, randomOf } from "@/lab/torture/plan";

export const subjects = {
  postgresql: databaseSubject("postgresql"),
  mariadb: databaseSubject("mariadb"),
  folder: folderSubject,
} satisfies Record<string, Subject>;

export const steps = { ...commands, ...membership, ...faults } satisfies Record<string, Step>;

export interface MonthOptions {
  kind: keyof typeof subjects;
  seed: number;
  steps: number;
  /** No step begins after this time. */
  minutes?: number;
  say(line: string): void;
}

export interface MonthResult {
  played: number;
  acknowledged: number;
  violations: string[];
}

/** Plays commands and faults in random order against one application. It ends at the first step with a violation. */
export async function playMonth(options: MonthOptions): Promise<MonthResult> {
  const { kind, seed, minutes = Number.POSITIVE_INFINITY, say } = options;
  const stand = await openStand({ name: `month-${process.pid}`, servers: kind === "folder" ? 3 : 4 });
  let scene: Scene | undefined;
  try {
    scene = await setUp(stand, subjects[kind], say);
    const deadline = performance.now() + minutes * 60_000;
    let played = 0;
    while (played < options.steps && performance.now() < deadline && scene.violations.length === 0)
      await playStep(scene, randomOf(seed, ++played), played);
    if (scene.violations.length > 0) await tellState(scene);
    return { played, acknowledged: scene.ledger.total, violations: scene.violations };
  } finally {
    await scene?.ledger.stop();
    await stand.close();
  }
}

async function setUp(stand: Stand, subject: Subject, say: Scene["say"]): Promise<Scene> {
  const { lab, client } = stand;
  await Promise.all(lab.hosts.map((host) => subject.prepare(host)));
  await joinServers(
    client,
    SERVERS.map((name) => lab.host(name)),
  );
  const { id: clusterId } = await makeCluster(stand, { name: "month", hosts: ["alpha", "bravo"] });
  const scene = new Scene({ stand, clusterId, address: groupAddress(lab) }, subject, say);
  await subject.create(scene.place, lab.host("alpha"), true);
  scene.ledger.start();
  await faults.repair.play({ scene });
  return scene;
}

async function playStep(scene: Scene, chance: () => number, number: number): Promise<void> {
  const { subject, ledger, place } = scene;
  const now = await scene.now();
  const { cluster, application, dataSet } = now;
  const pick = <T>(list: readonly T[]) => oneOf(list, chance);
  const nodes = Object.keys(cluster.nodes);
  const owner = cluster.groups[application.name]?.owner ?? pick(nodes);
  const others = nodes.filter((name) => name !== owner);
  const node = others.length === 0 || chance() < 0.5 ? owner : pick(others);
  const turn: Turn = { ...now, scene, clusterId: cluster.id, owner, node, pick };
  const possible = Object.entries<Step>(steps).filter(([, step]) => step.isPossible?.(turn) ?? true);
  const [name, step] = pick(possible.flatMap((entry) => Array<typeof entry>(entry[1].weight).fill(entry)));
  const standings = dataSet.copies.map((copy) => `${copy.place} ${copy.standing}`).join(", ");
  scene.say(`${number}. ${name} (${node}); ${standings}`);

  const began = performance.now();
  const mayLoseMs = subject.mayLoseSeconds(cluster) * 1000;
  await step.play(turn).catch((thrown) => scene.violated(`${name} broke off: ${thrown}`));
  if (mayLoseMs > 0) ledger.excuse(began - mayLoseMs, performance.now());
  if (!(await bringBack(scene)))
    return scene.violated("the service could not be brought back from the console");
  const lost = await ledger.takeLoss(() => until("the entries", 90, () => subject.read(place)));
  if (lost.length > 0)
    scene.violated(`${lost.length} acknowledged writes are lost, from ${lost[0]} to ${lost.at(-1)}`);
}

/** What the console showed in the end. */
async function tellState(scene: Scene): Promise<void> {
  const { nodes, attention, applications } = await scene.cluster();
  for (const { name, state, agent } of Object.values(nodes)) scene.say(`${name}: ${state}, agent ${agent}`);
  for (const { phrase, causes, remedies } of attention)
    scene.say(
      `${[phrase, ...causes].map(({ fallback }) => fallback).join(" ")} [${remedies.map((each) => each.do)}]`,
    );
  for (const { copies } of Object.values(applications).flatMap(({ dataSets }) => dataSets))
    scene.say(JSON.stringify(copies));
}
