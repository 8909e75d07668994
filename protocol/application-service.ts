import { perObject } from "@/common/remember";
import type { ClusterState } from "@/protocol/console-state";

type Parts = Pick<ClusterState, "groups" | "resources" | "nodes">;

/** `down` includes unknown. `off`: it was taken offline or deleted. */
export type Service = "serving" | "down" | "off";

/** Whether a group serves its clients, as far as Pacemaker knows. A clone needs one instance, a promotable one its primary. */
export function serviceOf({ groups, resources, nodes }: Parts, name: string): Service {
  const group = Object.hasOwn(groups, name) ? groups[name] : undefined;
  if (!group || group.resources.length === 0 || group.reason?.code === TAKEN_OFFLINE) return "off";
  // A node whose agent is silent still serves while its peers vouch for the group.
  const away = group.state === "unknown" ? ["fencing", "down", "unknown"] : ["fencing", "down"];
  const isThere = (node: string) => !away.includes(nodes[node]?.state ?? "down");
  const runs = (member: string) => {
    const resource = resources[member];
    return (
      resource?.state === "online" ||
      resource?.state === "unmanaged" ||
      resource?.reason?.code === TAKEN_OFFLINE
    );
  };
  const isCloned = group.kind === "promotable" || group.kind === "clone" || group.kind === "bundle";
  const servers = group.kind === "promotable" ? group.promotedOn : group.nodes;
  const isServing = isCloned ? servers.some(isThere) : group.resources.every(runs);
  return isServing && group.state !== "failed" ? "serving" : "down";
}

const TAKEN_OFFLINE = "reason.taken-offline";

/** Group → name of its application. */
export const applicationNames = perObject(
  (applications: ClusterState["applications"]): ReadonlyMap<string, string> =>
    new Map(Object.values(applications).flatMap(({ name, groups }) => groups.map((group) => [group, name]))),
);

/** The main group of a group's application. A group that other tools added has no application yet, and stands for itself. */
export const mainGroupOf = ({ applications }: Pick<ClusterState, "applications">, group: string): string =>
  applicationNames(applications).get(group) ?? group;
