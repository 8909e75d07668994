import { phrase } from "@/protocol/phrase";
import { asPhrase, type Phrase, toProblem } from "@/protocol/problem";
import type { FeatureParts } from "@/server/feature-parts";
import { isTemporary } from "@/server/operations/request-for";
import type { DueWork } from "@/server/schedule/schedule";

type Parts = Pick<FeatureParts, "clusters" | "database" | "operations" | "requestFor">;

/** Longer than agents need to connect and report, after a start of the console or an outage of the network. */
const KNOWN_WITHIN_MS = 60_000;

/** When the console lost sight of clusters. */
export interface Gaps {
  consoleStartedAt: number;
  /** By cluster: when due work last found it unreachable. */
  unreachableAt: Map<string, number>;
}

/** The rule for all planned work. A phrase is the reason why it is skipped. */
export async function startOrSkip(
  parts: Parts,
  work: DueWork,
  { consoleStartedAt, unreachableAt }: Gaps,
): Promise<"started" | "waits" | Phrase> {
  const { clusterId, by, operationId: id } = work;
  // The console may have stopped between the request and its record.
  if (id && (await parts.database.prisma.operation.count({ where: { id, requestedBy: by } })) > 0)
    return "started";
  if (work.obstacle) return work.obstacle;
  const now = Date.now();
  const delay = whyNotReady(parts, clusterId) ?? work.waitsFor;
  if (now >= work.latestStart)
    return delay && work.latestStart > consoleStartedAt ? delay : phrase("schedule.late");
  if (delay?.code === "schedule.unreachable") unreachableAt.set(clusterId, now);
  const blindUntil = unreachableAt.get(clusterId) ?? consoleStartedAt;
  const hasJustReturned = work.at <= blindUntil && Math.abs(now - blindUntil) < KNOWN_WITHIN_MS;
  if (delay || (hasJustReturned && !isFullyKnown(parts, clusterId))) return "waits";
  try {
    await work.start((request) => parts.requestFor(request, by));
    return "started";
  } catch (thrown) {
    const refusal = toProblem(thrown);
    // Work whose id another operation has taken gets a new one.
    return isTemporary(refusal.code) || refusal.code === "operation.id-taken" ? "waits" : asPhrase(refusal);
  }
}

/** Why no work can start in this cluster now; null: it can. */
export function whyNotReady({ clusters, operations }: Parts, clusterId: string): Phrase | null {
  if (!clusters.state(clusterId)?.seenBy) return phrase("schedule.unreachable");
  return operations.changeOf(clusterId) ? phrase("schedule.busy") : null;
}

/** Until its last agent has reported, a healthy cluster looks degraded, and drills and updates would be refused. */
function isFullyKnown({ clusters }: Parts, clusterId: string): boolean {
  const cluster = clusters.state(clusterId);
  return cluster?.state === "up" && Object.values(cluster.nodes).every(({ agent }) => agent === "connected");
}
