import type { AttentionRemedy } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";
import { knownFencingMs } from "@/protocol/head-start";
import type { Operation } from "@/protocol/operation";

/** Fencing that takes this much longer than expected is unlikely to succeed. */
const FENCED_WITHIN_MS = 15_000;

type Cluster = Pick<ClusterState, "groups" | "resources" | "nodes" | "fencing">;

/** Remedies for an operation that waits for a node to be fenced, or that failed; the best first. */
export function nextSteps(operation: Operation, cluster: Cluster, now: number): AttentionRemedy[] {
  if (operation.state === "accepted" || operation.state === "running") return waitsFor(cluster, now);
  return "problem" in operation ? afterFailure(operation, operation.problem, cluster) : [];
}

const waitsFor = (cluster: Cluster, now: number): AttentionRemedy[] =>
  Object.values(cluster.nodes)
    .filter(
      ({ name, state, since }) =>
        state === "fencing" &&
        since !== null &&
        now - since > FENCED_WITHIN_MS + knownFencingMs(name, cluster),
    )
    .map(({ name }) => ({ do: "confirm-off", node: name }));

function afterFailure(
  { subject }: Operation,
  { code, params }: Extract<Operation, { problem: unknown }>["problem"],
  { groups, resources, nodes }: Cluster,
): AttentionRemedy[] {
  const kindOf = (name: string) => (groups[name] ? "group" : resources[name] ? "resource" : null);
  const node = String(params.node ?? subject);
  switch (code) {
    case "resource.failed": {
      const resource = String(params.resource);
      const kind = kindOf(subject);
      return [
        { do: "show-log", resource, node: null },
        ...(kind ? [{ do: "bring-online", kind, name: subject } as const] : []),
        ...(resources[resource] ? [{ do: "edit-parameters", resource } as const] : []),
      ];
    }
    case "resources.held-back":
    case "resources.not-settled":
    case "group.cannot-move":
    case "group.would-move-back":
    case "cancelled.online":
      return kindOf(subject) ? [{ do: "show-why", name: subject }] : [];
    case "node.drain-blocked": {
      const resource = String(params.resource);
      return [
        { do: "show-log", resource, node },
        { do: "clean", resource, node },
        { do: "resume", node },
      ];
    }
    case "node.drain-unmanaged":
      return [
        { do: "show-why", name: String(params.resource) },
        { do: "resume", node },
      ];
    case "node.not-drained":
    case "cancelled.drain":
    case "node.paused":
    case "patching.node-paused":
    case "group.target-standby":
      return nodes[node] ? [{ do: "resume", node }] : [];
    case "object.in-maintenance": {
      const name = String(params.of);
      return [{ do: "end-maintenance", kind: kindOf(name) ?? "cluster", name }];
    }
    case "cluster.drifted":
      return [{ do: "put-back" }, { do: "take-over-changes" }];
    case "fence.nobody-else":
      return nodes[node]?.state === "fencing" ? [{ do: "confirm-off", node }] : [];
    default:
      return [];
  }
}
