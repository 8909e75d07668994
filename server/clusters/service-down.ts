import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { FIRST_START } from "@/server/clusters/first-start";

type Group = Pick<ClusterState["groups"][string], "name" | "state" | "reason" | "since" | "resources">;

/** Every failover and every move stops a group briefly. That alone is no outage. */
export const PASSING_MS = 3000;

/** Reasons of groups that are offline on purpose or not created yet. */
const notExpected = new Set(["reason.taken-offline", "reason.not-configured", FIRST_START]);

/** Whether a group should be online, by the definition and by what the cluster itself says. */
export function isWanted({ name, reason, resources }: Group, definition: Definition): boolean {
  if (resources.length === 0 || notExpected.has(reason?.code ?? "")) return false;
  return groupsOf(definition).find((group) => group.name === name)?.online ?? true;
}

/** Fencing takes a few seconds. After this time an administrator may have to help. */
export const FENCING_HANGS_MS = 20_000;

/** Its node is lost, and the group may not start elsewhere until that node is fenced. */
const waitsForFencing = ({ state, reason }: Group) =>
  state === "unknown" && reason?.code === "reason.owner-not-vouched";

/** Whether a group that should be online is out of service. Cards, attention list and status bar all use this. */
export function isServiceDown(group: Group, definition: Definition, now: number): boolean {
  const stopped = group.state === "failed" || group.state === "offline";
  if (!isWanted(group, definition) || !(stopped || waitsForFencing(group))) return false;
  return group.since === null || now - group.since >= (stopped ? PASSING_MS : FENCING_HANGS_MS);
}
