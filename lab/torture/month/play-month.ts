import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { keepEvidence } from "@/lab/torture/month/evidence";
import { bringBack, requireProtected } from "@/lab/torture/month/follow-advice";
import { Scene } from "@/lab/torture/month/scene";
import { commands } from "@/lab/torture/month/steps/commands";
import { edits } from "@/lab/torture/month/steps/edits";
import { crashOwner, faults } from "@/lab/torture/month/steps/faults";
import { membership } from "@/lab/torture/month/steps/membership";
import { removals } from "@/lab/torture/month/steps/removals";
import { settings } from "@/lab/torture/month/steps/settings";
import { siteSteps } from "@/lab/torture/month/steps/site-steps";
import { isShownProtected, type Step, type Turn } from "@/lab/torture/month/steps/step";
import { databaseSubject } from "@/lab/torture/month/subjects/database";
import { folderSubject } from "@/lab/torture/month/subjects/folder";
import { remoteSiteSubject } from "@/lab/torture/month/subjects/remote-site";
import { replicatedDiskSubject } from "@/lab/torture/month/subjects/replicated-disk";
import { sharedDiskSubject } from "@/lab/torture/month/subjects/shared-disk";
import type { Subject } from "@/lab/torture/month/subjects/subject";
import { watchConsole } from "@/lab/torture/month/watch-console";
import { consoleWithoutGuard } from "@/lab/torture/month/without-guard";
import { oneOf, randomOf } from "@/lab/torture/plan";

export const subjects = {
  postgresql: databaseSubject("postgresql"),
  mariadb: databaseSubject("mariadb"),
  folder: folderSubject,
  "replicated-disk": replicatedDiskSubject,
  "shared-disk": sharedDiskSubject,
  "remote-site": remoteSiteSubject,
} satisfies Record<string, Subject>;

export const steps = {
  ...commands,
  ...edits,
  ...membership,
  ...removals,
  ...faults,
  ...siteSteps,
  ...settings,
} satisfies Record<string, Step>;

export interface MonthOptions {
  kind: keyof typeof subjects;
  seed: number;
  steps: number;
  /** No step begins after this time. */
  minutes?: number;
  /** Missing: all. */
  only?: readonly string[];
  /** The console does not check changes for dangers to data. */
  withoutGuard?: boolean;
  say(line: string): void;
}

export interface MonthResult {
  played: number;
  /** Crashes of the owner under a green verdict. */
  proofs: number;
  acknowledged: number;
  /** Acknowledged writes that are gone without a warning. */
  lost: number;
  violations: string[];
}

/** Plays commands and faults in random order against one application. It ends at the first step with a violation. */
export async function playMonth(options: MonthOptions): Promise<MonthResult> {
  const { kind, seed, minutes = Number.POSITIVE_INFINITY, say } = options;
  const subject = subjects[kind];
  const program = options.withoutGuard ? await consoleWithoutGuard() : undefined;
  const stand = await openStand({ name: `month-${process.pid}`, ...subject.lab, program });
  const chosen = Object.entries<Step>(steps).filter(([name]) => options.only?.includes(name) ?? true);
  let scene: Scene | undefined;
  let watch: Awaited<ReturnType<typeof watchConsole>> | undefined;
  try {
    scene = await setUp(stand, subject, say);
    scene.ledger.start();
    await requireProtected(scene);
    watch = await watchConsole(scene);
    const deadline = performance.now() + minutes * 60_000;
    let [played, proofs, lost] = [0, 0, 0];
    while (played < options.steps && performance.now() < deadline && scene.violations.length === 0) {
      const chance = randomOf(seed, ++played);
      lost += await playStep(scene, chosen, chance, `${played}.`);
      const lostInProof = scene.violations.length === 0 ? await proveVerdict(scene, chance) : null;
      if (lostInProof !== null) [proofs, lost] = [proofs + 1, lost + lostInProof];
      for (const violation of watch.violations()) scene.violated(violation);
    }
    if (scene.violations.length > 0) await keepEvidence(scene, `test-results/month-${kind}-${seed}`);
    return { played, proofs, acknowledged: scene.ledger.total, lost, violations: scene.violations };
  } finally {
    await watch?.stop();
    await scene?.ledger.stop();
    await stand.close();
  }
}

async function setUp(stand: Stand, subject: Subject, say: Scene["say"]): Promise<Scene> {
  const { lab, client } = stand;
  const { servers, timing } = subject;
  await lab.addSpareNetwork();
  await Promise.all(lab.hosts.map((host) => subject.prepare(host)));
  await joinServers(
    client,
    servers.map((name) => lab.host(name)),
  );
  const { id: clusterId } = await makeCluster(stand, {
    name: "month",
    hosts: servers.slice(0, 2),
    timing,
    isLikeWizard: true,
  });
  const scene = new Scene({ stand, clusterId, address: groupAddress(lab), servers }, subject, say);
  await subject.create(scene.place, lab.host("alpha"), true);
  scene.otherSite = (await subject.addSite?.(scene.place)) ?? null;
  return scene;
}

/** A loss that the console shows as unknown excuses no older writes. */
const UNKNOWN_LOSS_MS = 120_000;

/** After a move, a new node or a change, the console needs some reports before it knows. */
const VERDICT_SECONDS = 40;
const RETURN_SECONDS = 120;

/** The owner, if the verdict is green or soon becomes so. It tests the fence devices where the console asks for that. */
async function protectedOwner(scene: Scene): Promise<string | false> {
  const { id: clusterId, attention, nodes } = await scene.cluster();
  const isWhole = Object.values(nodes).every(({ state, agent }) => state === "up" && agent === "connected");
  for (const { kind, about } of isWhole ? attention : [])
    if (kind === "fence-device-untested")
      await scene.ask({ type: "fencing.test", clusterId, device: about.name });
  return until("a green verdict", isWhole ? VERDICT_SECONDS : 2, async () => {
    const now = await scene.now();
    return isShownProtected(now) && now.cluster.groups[now.application.name]?.owner;
  }).catch(() => false);
}

/** Crashes the owner and starts it again. Returns the number of lost writes; null: the verdict is not green. */
async function proveVerdict(scene: Scene, chance: () => number): Promise<number | null> {
  const owner = await protectedOwner(scene);
  if (!owner) return null;
  const lost = await playStep(scene, [["crash-owner", crashOwner]], chance, "  Proof:");
  await scene.host(owner).start();
  await until("protection", RETURN_SECONDS, () => protectedOwner(scene)).catch(() => null);
  return lost;
}

/** Returns the number of lost writes. */
async function playStep(
  scene: Scene,
  chosen: [name: string, step: Step][],
  chance: () => number,
  label: string,
): Promise<number> {
  const { subject, ledger } = scene;
  const now = await scene.now();
  const { cluster, application, dataSet } = now;
  const pick = <T>(list: readonly T[]) => oneOf(list, chance);
  const nodes = Object.keys(cluster.nodes);
  const owner = cluster.groups[application.name]?.owner ?? pick(nodes);
  const others = nodes.filter((name) => name !== owner);
  const node = others.length === 0 || chance() < 0.5 ? owner : pick(others);
  const turn: Turn = { ...now, scene, clusterId: cluster.id, owner, node, pick };
  const possible = chosen.filter(([, step]) => step.isPossible?.(turn) ?? true);
  const [name, step] = pick(possible.flatMap((entry) => Array<typeof entry>(entry[1].weight).fill(entry)));
  const standings = dataSet.copies.map((copy) => `${copy.place} ${copy.standing}`).join(", ");
  const verdict = cluster.verdicts[now.application.name];
  scene.say(
    `${label} ${name} (${node}); owner ${owner}; ${standings}; verdict: ${verdict?.cause?.fallback ?? verdict?.answer}`,
  );

  const began = performance.now();
  const mayLose = subject.mayLoseSeconds ? subject.mayLoseSeconds(cluster, dataSet) : 0;
  if (mayLose !== null) scene.safeUntil = began - mayLose * 1000;
  await step.play(turn).catch((thrown) => scene.violated(`${name} broke off: ${thrown}`));
  if (step.mayFailOver && mayLose !== 0)
    ledger.excuse(
      Math.max(scene.safeUntil, mayLose === null ? began - UNKNOWN_LOSS_MS : 0),
      performance.now(),
    );
  if (scene.violations.length > 0) return 0;
  const lost = await serveAndJudge(scene).catch((thrown) => {
    scene.violated(String(thrown));
    return [];
  });
  if (lost.length > 0)
    scene.violated(`${lost.length} acknowledged writes are lost, from ${lost[0]} to ${lost.at(-1)}`);
  return lost.length;
}

/** Returns the lost entries. */
async function serveAndJudge(scene: Scene): Promise<number[]> {
  const { subject, ledger } = scene;
  const serve = async () => {
    if (!(await bringBack(scene))) throw new Error("the service could not be brought back from the console");
  };
  const read = (seconds: number) => until("the entries", seconds, () => subject.read(scene.place));
  await serve();
  // The service can stop again after a write, for example when the step has cost the quorum.
  return ledger.takeLoss(() => read(10).catch(() => serve().then(() => read(90))), subject.arrivalSeconds);
}
