import { resolve } from "node:path";
import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { allowedNodesOf, runsOnOneNode } from "@/compiler/editing/group-rules";
import type { DataRisk } from "@/features/service-discovery/protocol";
import { REPLICATION_FILES } from "@/features/standby-check/model/layouts";
import { INSPECTION, type PairRequest, requireHost } from "@/features/standby-check/server/inspect-pair";
import { applicationWith } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { type ServiceNeeds, serverPathSchema } from "@/protocol/service-needs";
import type { FeatureParts } from "@/server/feature-parts";
import type { Participant } from "@/server/operations/engine/operation-run";
import { requireGroup } from "@/server/operations/steps/member-steps";

export type CheckParts = Pick<FeatureParts, "hub" | "live" | "clusters">;

/** `unknown`: resources whose needs are incomplete. */
export type GroupNeeds = Omit<PairRequest, "to"> & { unknown: string[]; risks: DataRisk[] };

export function standbysOf(definition: Definition, group: GroupObject, owner: string | null): Participant[] {
  const allowed = allowedNodesOf(definition, group);
  return definition.nodes.filter(({ name }) => name !== owner && allowed.includes(name));
}

/** Only a running service shows what it needs. In maintenance, it still runs. */
export function runningOwner(cluster: Pick<ClusterState, "groups"> | null, name: string): string | null {
  const group = cluster?.groups[name];
  const hasOneOwner = group?.kind !== "clone" && group?.kind !== "bundle";
  return hasOneOwner && (group?.state === "online" || group?.state === "unmanaged") ? group.owner : null;
}

export async function readGroupNeeds(
  parts: CheckParts,
  clusterId: string,
  name: string,
): Promise<GroupNeeds> {
  const { definition } = parts.clusters.require(clusterId);
  const group = requireGroup(definition, name);
  const cluster = parts.clusters.state(clusterId);
  const from = definition.nodes.find((node) => node.name === runningOwner(cluster, name));
  if (!cluster || !from) throw problemError({ code: "standby.no-owner", params: { group: name } });
  requireHost(parts, from);
  const resources = group.resources.map(({ name, type, parameters }) => ({ name, type, parameters }));
  const except = dataFolders(definition, cluster);
  const { needs, unknown, risks } = await parts.hub.runTask(
    from.serverId,
    "services.needs",
    // A promotable clone replicates its data itself.
    { resources, moving: except, checksData: runsOnOneNode(group) },
    INSPECTION,
  );
  if (!runsOnOneNode(group))
    return {
      from,
      unknown,
      risks,
      needs: { ...needs, units: [], ports: [] },
      except: [...except, ...replicationFiles(needs)],
      needsSameIds: false,
    };
  const hasData = applicationWith(cluster.applications, name)?.dataSets.some(
    ({ kind }) => kind !== "database",
  );
  return {
    from,
    unknown,
    risks,
    needs,
    except,
    group: name,
    needsSameIds: Boolean(hasData) || mountPointsOf(group).length > 0,
  };
}

export async function readFilesInUse(
  parts: CheckParts,
  clusterId: string,
  node: string,
): Promise<NonNullable<PairRequest["inUse"]>> {
  const cluster = parts.clusters.state(clusterId);
  const found = [];
  for (const { name: group } of groupsOf(parts.clusters.require(clusterId).definition)) {
    if (runningOwner(cluster, group) !== node) continue;
    for (const { path } of (await readGroupNeeds(parts, clusterId, group)).needs.files)
      found.push({ group, path });
  }
  return found;
}

const mountPointsOf = ({ resources }: GroupObject): string[] =>
  resources.flatMap(({ type, parameters }) => {
    if (type === "ocf:understudy:service-data") return parameters.folders?.split(":").filter(Boolean) ?? [];
    return type.endsWith(":Filesystem") ? (parameters.directory ?? []) : [];
  });

/** Of all groups: a service may use the disk of another. */
const dataFolders = (definition: Definition, { syncedFolders }: ClusterState): string[] =>
  [
    ...groupsOf(definition).flatMap(mountPointsOf),
    ...syncedFolders.map(({ settings }) => settings.directory),
  ].flatMap((path) => serverPathSchema.safeParse(resolve("/", path)).data ?? []);

const replicationFiles = ({ files }: ServiceNeeds): string[] =>
  files.flatMap(({ path }) =>
    REPLICATION_FILES.map((name) => (path.endsWith(`/${name}`) ? path : `${path}/${name}`)),
  );
