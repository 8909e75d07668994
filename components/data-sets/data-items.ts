import type { DataKind } from "@/components/data-sets/data-kind";
import type { Application, DataSet } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { HostReport } from "@/protocol/host-report";

/** A cluster disk, database or folder as an administrator counts them. */
export interface DataItem {
  key: string;
  /** `disk`: a mounted device of which no feature knows more. */
  kind: string;
  application: Application;
  /** The resource that manages it. */
  resource: string;
  /** The resource that mounts it; null: it has no file system of its own. */
  mount: string | null;
  directory: string | null;
  /** One for each volume. */
  dataSets: DataSet[];
}

/** A data set with several file systems is one item for each. */
export function dataItemsOf(
  cluster: ClusterState,
  application: Application,
  kinds: Readonly<Record<string, DataKind>>,
): DataItem[] {
  const mounted = (mount: string) => ({
    mount,
    directory: cluster.resources[mount]?.parameters.directory ?? null,
  });
  const onNodes = application.dataSets.filter(({ places }) => places === "nodes");
  const claimed = [...new Map(onNodes.map((each) => [each.resource, each])).values()].flatMap(
    ({ kind, resource, mounts = [] }): DataItem[] => {
      const item = {
        kind,
        application,
        resource,
        dataSets: onNodes.filter((each) => each.resource === resource),
      };
      if (mounts.length > 0)
        return mounts.map((mount) => ({ ...item, ...mounted(mount), key: `${resource} ${mount}` }));
      return [
        {
          ...item,
          key: resource,
          mount: null,
          directory: kinds[kind]?.directory?.(cluster, resource) ?? null,
        },
      ];
    },
  );
  const others = (application.otherMounts ?? []).map(
    (resource): DataItem => ({
      key: resource,
      kind: "disk",
      application,
      resource,
      dataSets: [],
      ...mounted(resource),
    }),
  );
  return [...claimed, ...others];
}

/** The node on which clients write to it; null: none. */
export function primaryOf({ resources, groups }: ClusterState, { resource }: DataItem): string | null {
  const entry = resources[resource];
  if (!entry) return null;
  return (groups[entry.group ?? ""]?.kind === "promotable" ? entry.promotedOn : entry.nodes)[0] ?? null;
}

export type Space = HostReport["fileSystems"][number];

/** The file system that holds it on one node. null: unknown, or the disk is not mounted there. */
export function spaceOf({ mount, directory }: DataItem, fileSystems: readonly Space[]): Space | null {
  if (directory === null) return null;
  const below = (path: string) => `${path.replace(/\/+$/, "")}/`;
  const holding = fileSystems
    .filter(({ mountPoint }) =>
      mount ? below(directory) === below(mountPoint) : below(directory).startsWith(below(mountPoint)),
    )
    .sort((a, b) => b.mountPoint.length - a.mountPoint.length);
  return holding[0] ?? null;
}
