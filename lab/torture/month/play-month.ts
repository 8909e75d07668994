import { openStand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { keepEvidence } from "@/lab/torture/month/evidence";
import { requireProtected } from "@/lab/torture/month/follow-advice";
import { playStep, protectedOwner } from "@/lab/torture/month/play-step";
import type { Scene } from "@/lab/torture/month/scene";
import { setUpScene } from "@/lab/torture/month/set-up-scene";
import { commands } from "@/lab/torture/month/steps/commands";
import { edits } from "@/lab/torture/month/steps/edits";
import { crashOwner, faults } from "@/lab/torture/month/steps/faults";
import { membership } from "@/lab/torture/month/steps/membership";
import { removals } from "@/lab/torture/month/steps/removals";
import { settings } from "@/lab/torture/month/steps/settings";
import { siteSteps } from "@/lab/torture/month/steps/site-steps";
import type { Step, Turn } from "@/lab/torture/month/steps/step";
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
    scene = await setUpScene(stand, subject, say);
    await requireProtected(scene);
    watch = await watchConsole(scene);
    const deadline = performance.now() + minutes * 60_000;
    let [played, proofs, lost] = [0, 0, 0];
    while (played < options.steps && performance.now() < deadline && scene.violations.length === 0) {
      const chance = randomOf(seed, ++played);
      lost += await playAny(scene, chosen, chance, `${played}.`);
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

const RETURN_SECONDS = 120;

/** Crashes the owner and starts it again. Returns the number of lost writes; null: the verdict is not green. */
async function proveVerdict(scene: Scene, chance: () => number): Promise<number | null> {
  const owner = await protectedOwner(scene);
  if (!owner) return null;
  const lost = await playAny(scene, [["crash-owner", crashOwner]], chance, "  Proof:");
  await scene.host(owner).start();
  await until("protection", RETURN_SECONDS, () => protectedOwner(scene)).catch(() => null);
  return lost;
}

/** Returns the number of lost writes. */
async function playAny(
  scene: Scene,
  chosen: [name: string, step: Step][],
  chance: () => number,
  label: string,
): Promise<number> {
  const now = await scene.now();
  const { cluster, application } = now;
  const pick = <T>(list: readonly T[]) => oneOf(list, chance);
  const nodes = Object.keys(cluster.nodes);
  const owner = cluster.groups[application.name]?.owner ?? pick(nodes);
  const others = nodes.filter((name) => name !== owner);
  const node = others.length === 0 || chance() < 0.5 ? owner : pick(others);
  const turn: Turn = { ...now, scene, clusterId: cluster.id, owner, node, pick };
  const possible = chosen.filter(([, step]) => step.isPossible?.(turn) ?? true);
  const [name, step] = pick(possible.flatMap((entry) => Array<typeof entry>(entry[1].weight).fill(entry)));
  return playStep(`${label} ${name}`, step, turn);
}
