import { type Drill, verdictOf } from "@/features/drills/protocol";

/** Faults after which another node must take over. The others prove a restart, or that nothing happens. */
const takeovers: readonly Drill["plan"]["failure"]["kind"][] = ["node-crash", "partition", "move"];

/**
 * The newest drill that interrupted one of these groups by taking its node away, whatever came of it. A drill of another node
 * causes no outage, and proves nothing about them, unless they run on every node like a farm. `drills`: newest first.
 */
export const lastProof = (
  drills: readonly Drill[],
  groups: readonly string[],
  isOnEveryNode = false,
): Drill | undefined =>
  drills.find((drill) => {
    const { failure } = drill.plan;
    if (!takeovers.includes(failure.kind) || ["running", "refused", "broken-off"].includes(verdictOf(drill)))
      return false;
    if (failure.kind === "move") return groups.includes(failure.group);
    return drill.measure?.probes.some(
      ({ group, outageMs }) => groups.includes(group) && (isOnEveryNode || outageMs > 0),
    );
  });
