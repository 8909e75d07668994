import { CLOCK_AHEAD_MINUTES, CLOCK_BACK_WITHIN_S, type DrillFailure } from "@/features/drills/protocol";
import type { Fault } from "@/features/drills/protocol-faults";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Participant } from "@/server/operations/engine/operation-run";

/** The fault that one node's agent makes for a drill. */
export interface PlannedFault {
  on: Participant;
  fault: Fault;
  /** Undone by the node itself after so long, s. */
  seconds: number;
  title: Phrase;
}

/** How long the record of a fault without an undo is kept, s. */
const AT_ONCE_S = 30;

/**
 * The fault for this failure in the current state of the cluster; null: the console causes the failure itself, or its
 * subject does not exist.
 */
export function plannedFault(
  failure: DrillFailure,
  definition: Definition,
  state: ClusterState,
): PlannedFault | null {
  const on = (name: string | null | undefined): Participant | null => {
    const node = definition.nodes.find((each) => each.name === name);
    return node ? { name: node.name, serverId: node.serverId } : null;
  };
  switch (failure.kind) {
    case "move":
    case "console-off":
      return null;
    case "service-killed":
    case "service-hung": {
      const { resource } = failure;
      // A database runs on several nodes, and clients use only its primary.
      const running = state.resources[resource];
      const node = on(running?.owner ?? running?.nodes[0]);
      if (!node) return null;
      const about = { resource, node: node.name };
      if (failure.kind === "service-killed")
        return {
          on: node,
          fault: { kind: "kill", resource },
          seconds: AT_ONCE_S,
          title: phrase("step.drill-kill", about),
        };
      const { seconds } = failure;
      return {
        on: node,
        fault: { kind: "hang", resource },
        seconds,
        title: phrase("step.drill-hang", { ...about, seconds }),
      };
    }
    case "cable-pulled": {
      const { network, seconds } = failure;
      const node = on(failure.node);
      const found = definition.networks
        .find(({ name }) => name === network)
        ?.interfaces.find((each) => each.node === failure.node);
      return node && found
        ? {
            on: node,
            seconds,
            fault: { kind: "link-down", adapter: found.adapter, address: found.address },
            title: phrase("step.drill-link-down", { network, node: node.name, seconds }),
          }
        : null;
    }
    case "partition": {
      const node = on(failure.node);
      const { seconds } = failure;
      const peers = definition.networks.flatMap(({ interfaces }) =>
        interfaces.filter((each) => each.node !== failure.node).map(({ address }) => address),
      );
      return node && peers.length > 0
        ? {
            on: node,
            seconds,
            fault: { kind: "partition", peers: [...new Set(peers)] },
            title: phrase("step.drill-partition", { node: node.name, seconds }),
          }
        : null;
    }
    case "replication-cut":
    case "disk-failed": {
      const { kind, resource, seconds } = failure;
      const node = on(failure.node);
      const drbd = state.resources[resource]?.parameters.drbd_resource;
      return node && drbd
        ? {
            on: node,
            seconds,
            fault: { kind, drbd },
            title: phrase(`step.drill-${kind}`, { resource, node: node.name, seconds }),
          }
        : null;
    }
    case "node-crash": {
      const node = on(failure.node);
      return node
        ? {
            on: node,
            fault: { kind: "crash" },
            seconds: AT_ONCE_S,
            title: phrase("step.drill-crash", { node: node.name }),
          }
        : null;
    }
    case "clock-changed": {
      const node = on(failure.node);
      const minutes = CLOCK_AHEAD_MINUTES;
      return node
        ? {
            on: node,
            fault: { kind: "clock-ahead", minutes },
            seconds: CLOCK_BACK_WITHIN_S,
            title: phrase("step.drill-clock-ahead", { node: node.name, minutes }),
          }
        : null;
    }
  }
}
