import type { Operation, OperationRequest, OperationType } from "@/protocol/operation";
import type { LiveState } from "@/server/live/live-state";
import type { OperationKind, OperationKinds } from "@/server/operations/engine/operation-kind";
import { requestFacts } from "@/server/operations/engine/request-facts";

/** A new operation: accepted, with the names for lists. */
export function newOperation(
  request: OperationRequest,
  user: string,
  live: LiveState,
  kinds: OperationKinds,
): Operation {
  const clusterId = clusterOf(request, live);
  return {
    id: request.id,
    type: request.type,
    clusterId,
    subject: subjectOf(
      request,
      clusterId ? (live.current.clusters[clusterId]?.name ?? "") : "",
      live,
      kinds[request.type] as OperationKind<OperationType>,
    ),
    ...requestFacts(request),
    target: request.type === "group.move" ? request.node : null,
    requestedBy: user,
    requestedAt: Date.now(),
    steps: [],
    state: "accepted",
  };
}

/** An operation on servers belongs to a cluster if all of them are its nodes. */
function clusterOf(request: OperationRequest, live: LiveState): string | null {
  if ("clusterId" in request) return request.clusterId;
  if (request.type !== "agents.update") return null;
  const of = new Set(request.serverIds.map((id) => live.current.servers[id]?.clusterId ?? null));
  return of.size === 1 ? ([...of][0] ?? null) : null;
}

function subjectOf(
  request: OperationRequest,
  clusterName: string,
  live: LiveState,
  { subject }: OperationKind<OperationType>,
): string {
  const hostnames = (ids: string[]) => ids.map((id) => live.current.servers[id]?.hostname ?? id).join(", ");
  if (subject) return subject(request, hostnames);
  for (const field of ["device", "resource", "group", "node"] as const)
    if (field in request) return String(request[field as keyof typeof request]);
  return clusterName;
}
