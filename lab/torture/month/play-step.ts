import { until } from "@/lab/stand/until";
import { bringBack } from "@/lab/torture/month/follow-advice";
import type { Scene } from "@/lab/torture/month/scene";
import { isShownProtected, type Step, type Turn } from "@/lab/torture/month/steps/step";

/** A loss that the console shows as unknown excuses no older writes. */
const UNKNOWN_LOSS_MS = 120_000;

/** After a move, a new node or a change, the console needs some reports before it knows. */
const VERDICT_SECONDS = 40;

/** The owner, if the verdict is green or soon becomes so. It tests the fence devices where the console asks for that. */
export async function protectedOwner(scene: Scene): Promise<string | false> {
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

/** Returns the number of lost writes. */
export async function playStep(label: string, step: Step, turn: Turn): Promise<number> {
  const { scene } = turn;
  const { subject, ledger } = scene;
  const { cluster, application, dataSet, owner, node } = turn;
  const standings = dataSet.copies.map((copy) => `${copy.place} ${copy.standing}`).join(", ");
  const verdict = cluster.verdicts[application.name];
  scene.say(
    `${label} (${node}); owner ${owner}; ${standings}; verdict: ${verdict?.cause?.fallback ?? verdict?.answer}`,
  );

  const began = performance.now();
  const mayLose = subject.mayLoseSeconds ? subject.mayLoseSeconds(cluster, dataSet) : 0;
  if (mayLose !== null) scene.safeUntil = began - mayLose * 1000;
  await step.play(turn).catch((thrown) => scene.violated(`${label} broke off: ${thrown}`));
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
