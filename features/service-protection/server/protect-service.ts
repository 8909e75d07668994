import { poll } from "@/common/poll";
import { checkChoice } from "@/features/service-protection/server/check-choice";
import { makeDisk } from "@/features/service-protection/server/make-disk";
import { analysePair, makePair } from "@/features/service-protection/server/make-pair";
import { checkPairChoice, planPair } from "@/features/service-protection/server/plan-pair";
import { type Planned, planProtection } from "@/features/service-protection/server/plan-protection";
import type { Planning } from "@/features/service-protection/server/planning";
import { takeOver } from "@/features/service-protection/server/take-over";
import type { RequestOf } from "@/protocol/operation";
import { phrase, refusalError } from "@/protocol/phrase";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { installOn } from "@/server/operations/steps/on-all-nodes";

/** A server that restarts is back by then. */
const RETURNS_WITHIN_MS = 180_000;

export const protectOperations = (
  planning: Planning,
): Pick<OperationKinds, "service.protect" | "service.protect-on-new-pair"> => ({
  "service.protect": {
    isResumable: true,
    subject: ({ services }) => services.join(", "),
    check: (request, _, { definition }) => checkChoice(definition, request),
    async execute(run, request, parts) {
      const { definition } = await parts.definitions.load(request.clusterId);
      const planned = await acceptedPlan(run, () =>
        planProtection(planning, { definition, isNew: false }, request, request.id),
      );
      await openPorts(parts, planned);
      await protect(run, request, parts, planning, planned, async () => request.clusterId);
    },
  },
  "service.protect-on-new-pair": {
    isResumable: true,
    subject: ({ services }) => services.join(", "),
    targets: ({ serverId, standbyServerId }) => [serverId, standbyServerId],
    check: (request) => checkPairChoice(planning.live.current, request),
    async execute(run, request, parts) {
      const planned = await acceptedPlan(run, () => planPair(planning, request, request.id));
      await openPorts(parts, planned);
      await analysePair(run, parts, planned.pair);
      await protect(run, request, parts, planning, planned, (rollback) =>
        makePair(run, parts, planning, planned.pair, rollback),
      );
    },
  },
});

const acceptedPlan = <Result extends Planned>(
  run: OperationRun,
  plan: () => Promise<Result>,
): Promise<Result> =>
  run.once("plan", () =>
    run.step(phrase("step.plan-protection"), {}, async () => {
      const planned = await plan();
      const [first, ...others] = planned.plan.refusals;
      if (!first) return planned;
      throw refusalError(first, others);
    }),
  );

/** They close by themselves unless a cluster needs them. */
async function openPorts({ perform }: ExecutorParts, { openings = [] }: Planned): Promise<void> {
  if (openings.length > 0) await perform("ports", { type: "firewall.prepare", openings });
}

async function protect(
  run: OperationRun,
  request: RequestOf<"service.protect" | "service.protect-on-new-pair">,
  parts: ExecutorParts,
  planning: Planning,
  planned: Planned,
  provideCluster: (rollback: Rollback) => Promise<string>,
): Promise<void> {
  const { source, standbys, newDisk } = planned;
  const servers = [source, ...standbys.map(({ to }) => to)];
  const rollback = new Rollback();
  try {
    run.section = "section.standby";
    await installOn(run, servers, ["rsync", "psmisc"]);
    // Before the cluster's packages, whose accounts could take the ids of the service's.
    for (const standby of standbys) await planning.prepareStandby(planning, run, standby, rollback);
    const clusterId = await provideCluster(rollback);
    run.section = "section.storage";
    if (newDisk) await makeDisk(parts, clusterId, newDisk, rollback);
    run.section = "section.service";
    await takeOver(run, { ...request, clusterId }, parts, planned, rollback);
  } catch (thrown) {
    if (rollback.isEmpty) throw thrown;
    await run.stopResuming();
    run.section = "section.undo";
    await run.check(phrase("step.wait-for-servers"), {}, async () => {
      const findAway = () => servers.find((server) => !isBack(planning, server))?.name;
      await poll(() => !findAway(), { withinMs: RETURNS_WITHIN_MS, everyMs: 500, ref: false });
      const node = findAway();
      return node
        ? { state: "warning", finding: phrase("protection.not-back", { node }) }
        : { state: "succeeded", finding: null };
    });
    throw await run.complete(() =>
      "clusterId" in request ? rollback.after(thrown) : rollback.afterPart(thrown),
    );
  }
}

function isBack({ hub, clusters }: Planning, { serverId, name }: Participant): boolean {
  const cluster = clusters.ofServer(serverId);
  const isNode = cluster && !cluster.creationOperationId;
  return (
    hub.isConnected(serverId) &&
    (!isNode || ["up", "paused"].includes(clusters.state(cluster.id)?.nodes[name]?.state ?? ""))
  );
}
