import type { ClusterState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";

type Judged = Pick<ClusterState["groups"][string], "state" | "reason">;

export const FIRST_START = "reason.first-start";
const waiting = new Set(["reason.not-configured", "reason.not-started", "reason.waits-for"]);

/** A new group that waits for its first start is no outage, as long as its operation lasts. */
export function beforeFirstStart<Group extends Judged>(
  group: Group,
  name: string,
  { previous, changing }: { previous: ClusterState | null; changing: boolean },
): Group {
  if (!changing || !previous || group.state !== "offline" || !waiting.has(group.reason?.code ?? ""))
    return group;
  const before = previous.groups[name];
  return !before || before.reason?.code === FIRST_START ? { ...group, reason: phrase(FIRST_START) } : group;
}
