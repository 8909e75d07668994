import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Longer than a usual stop or start takes; the cluster itself gives up at the operation's own timeout. */
export const STUCK_AFTER_MS = 30_000;

/** Groups with a resource that has been stopping or starting for too long. */
export const groupStuck: FindTrouble = ({ cluster, now }) =>
  Object.values(cluster.groups).flatMap(({ name, resources }) => {
    const hanging = resources
      .map((each) => cluster.resources[each])
      .find(
        (each) =>
          (each?.state === "offline-pending" || each?.state === "online-pending") &&
          each.since !== null &&
          now - each.since >= STUCK_AFTER_MS,
      );
    if (!hanging) return [];
    const stuckOn = hanging.state === "offline-pending" ? hanging.nodes : [];
    const params = { group: name, resource: hanging.name, node: hanging.nodes.join(", ") || "–" };
    return [
      {
        kind: "group-stuck",
        level: "down",
        about: { kind: "group", name },
        since: hanging.since,
        phrase: phrase(
          hanging.state === "offline-pending" ? "attention.stuck-stopping" : "attention.stuck-starting",
          params,
        ),
        causes: [],
        remedies: [
          { do: "show-log", resource: hanging.name, node: null },
          // Fencing the node ends the stop that hangs, and the cluster starts the group elsewhere.
          ...(cluster.fencing.enabled ? stuckOn.map((node) => ({ do: "fence", node }) as const) : []),
          { do: "show-why", name },
        ],
      },
    ];
  });
