import { perObject } from "@/common/remember";
import type { Application, DataCopy, DataSet, Standing } from "@/protocol/application";
import { applicationNames } from "@/protocol/application-service";
import type { ClusterState } from "@/protocol/console-state";

// The first page loads this file, so it imports no schema.

/** The worst first. `shared`: several nodes reach one store, which must protect the data itself. `promotable`: Pacemaker
 * would promote a standby, but nobody reads its data (L2). */
const protections = ["unprotected", "copying", "unknown", "promotable", "shared", "protected"] as const;
export type Protection = (typeof protections)[number];

/** `at-risk`: it runs, but its data is not protected, or a warning is about it. */
export type ApplicationState = ClusterState["groups"][string]["state"] | "at-risk";

type Parts = Pick<ClusterState, "applications" | "groups" | "nodes" | "attention">;

/** Every group is in one of them. A group that only Pacemaker reports is an application of its own. */
export const allApplications = (cluster: Pick<Parts, "applications" | "groups">): Application[] =>
  Object.keys(cluster.groups).flatMap((name) => applicationNamed(cluster, name) ?? []);

/** The application with this main group. null: there is no such group, or it is a part of another application. */
export function applicationNamed(
  { applications, groups }: Pick<Parts, "applications" | "groups">,
  name: string,
): Application | null {
  if (!Object.hasOwn(groups, name)) return null;
  const main = applicationNames(applications).get(name);
  if (main === undefined) return plainApplication(name);
  return (main === name && applications[name]) || null;
}

const plainApplication = (name: string): Application => ({
  name,
  kinds: [],
  product: null,
  groups: [name],
  essentials: [],
  rules: [],
  endpoints: [],
  dataSets: [],
});

/** Whether the data survives the loss of one node. A node that is down is no standby, whatever its copy holds. */
export function protectionOf(cluster: Pick<Parts, "nodes">, dataSet: DataSet): Protection {
  const { copies, isProtected, isShared } = dataSet;
  const remaining = copies.filter((copy) => !isLost(cluster, copy));
  if (remaining.length === 0) return "unknown";
  const upToDate = remaining.filter(({ standing }) => standing === "newest" || standing === "current");
  const unknown = remaining.filter(({ standing }) => standing === "unknown");
  if (isProtected !== false && upToDate.length + unknown.length >= 2) {
    if (isProtected === null || upToDate.filter(({ isPresent }) => isPresent).length < 2) return "unknown";
    if (dataSet.kind === "promotable") return "promotable";
    return isShared ? "shared" : "protected";
  }
  return remaining.some((copy) => shownStanding(copy) === "copying") ? "copying" : "unprotected";
}

/** The API's standings, and two that only screens tell apart. */
export type ShownStanding = Standing | "incomplete" | "away";

export const shownStanding = ({ standing, isStalled }: DataCopy): ShownStanding =>
  standing === "copying" && isStalled ? "incomplete" : standing;

/** `away`: its node is down or silent, and the copy was the newest. A copy there is never shown as able to take over. */
export function vouchedStanding(cluster: Pick<Parts, "nodes">, copy: DataCopy): ShownStanding {
  if (copy.isPresent && !isLost(cluster, copy)) return shownStanding(copy);
  if (copy.standing === "newest") return "away";
  return copy.standing === "current" ? "unknown" : shownStanding(copy);
}

const isLost = ({ nodes }: Pick<Parts, "nodes">, { place }: DataCopy): boolean =>
  ["down", "fencing"].includes(nodes[place]?.state ?? "down");

/** Of its worst data set. null: the console knows no data of it on the nodes. */
export function applicationProtection(
  cluster: Pick<Parts, "nodes">,
  { dataSets, otherMounts }: Pick<Application, "dataSets" | "otherMounts">,
): Protection | null {
  const found = dataSets
    .filter(({ places }) => places === "nodes")
    .map((each) => protectionOf(cluster, each));
  if (found.length > 0 && otherMounts) found.push("unknown");
  return protections.find((each) => found.includes(each)) ?? null;
}

/** The state of its main group. It is only `online` while every part is, and nothing is known against it. */
export function applicationState(cluster: Parts, application: Application): ApplicationState {
  const groups = application.groups.flatMap((name) => cluster.groups[name] ?? []);
  const main = cluster.groups[application.name]?.state ?? "unknown";
  if (main !== "online") return main;
  const warned = warnedAbout(cluster.attention);
  const protection = applicationProtection(cluster, application);
  const isSound =
    groups.every(
      ({ name, state, resources }) =>
        state === "online" && ![name, ...resources].some((each) => warned.has(each)),
    ) &&
    protection !== "unprotected" &&
    protection !== "copying" &&
    protection !== "unknown";
  return isSound ? "online" : "at-risk";
}

/** Groups and resources with an open problem. */
const warnedAbout = perObject(
  (attention: Parts["attention"]): ReadonlySet<string> =>
    new Set(
      attention
        .filter(({ level, about }) => level !== "notice" && ["group", "resource"].includes(about.kind))
        .map(({ about }) => about.name),
    ),
);
