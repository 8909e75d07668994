import type { ReplicatedDatabase } from "@/features/database-replication/protocol";
import type { Loss } from "@/features/failover-cost/protocol";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";
import type { SharedDisk } from "@/features/storage/shared-disks/protocol";
import type { SyncedFolder } from "@/features/storage/synced-folders/protocol";
import type { ClusterState } from "@/protocol/console-state";

type Amount = Omit<Loss, "source">;
export type Sources = Pick<ClusterState, "replicatedDisks" | "sharedDisks" | "syncedFolders" | "databases">;

/** One loss for each place where a group keeps data. `uses`: whether the group has this resource, or runs with it. */
export function lossesOf(
  sources: Sources,
  owner: string | null,
  uses: (resource: string) => boolean,
): Loss[] {
  const losses = [
    ...sources.replicatedDisks
      .filter(({ name }) => uses(name))
      .map((disk) => ({ source: disk.name, ...ofReplicatedDisk(disk) })),
    ...sources.sharedDisks
      .filter(({ name }) => uses(name))
      .map((disk) => ({ source: disk.name, ...ofSharedDisk(disk, owner) })),
    ...sources.databases
      .filter(({ name }) => uses(name))
      .map((database) => ({ source: database.name, ...ofDatabase(database) })),
    ...sources.syncedFolders
      .filter(({ resource }) => uses(resource))
      .map((folder) => ({ source: folder.settings.directory, ...ofFolder(folder, owner) })),
  ];
  return losses.length > 0 ? losses : [{ source: null, kind: "unknown" }];
}

function ofReplicatedDisk({ state, details, mayLoseBytes }: ReplicatedDisk): Amount {
  // In the last two, the other node may or may not have the good copy.
  if (state === "unknown" || state === "differs" || state === "disk-failed") return { kind: "unknown" };
  if (state !== "protected") return { kind: "unprotected" };
  if (details?.asynchronous === null) return { kind: "nothing" };
  return mayLoseBytes ? { kind: "limited", bytes: mayLoseBytes } : { kind: "unknown" };
}

function ofSharedDisk({ nodes }: SharedDisk, owner: string | null): Amount {
  const others = nodes.filter(({ node }) => node !== owner).map(({ reaches }) => reaches);
  if (others.includes(true)) return { kind: "nothing" };
  return { kind: others.includes(null) ? "unknown" : "unprotected" };
}

/** The cluster may choose any node, so the worst copy counts. */
function ofFolder({ active, copies }: SyncedFolder, owner: string | null): Amount {
  const known = copies.flatMap(({ behindSeconds }) => behindSeconds ?? []);
  if (active !== owner || known.length === 0 || known.length < copies.length) return { kind: "unknown" };
  return { kind: "limited", seconds: Math.max(...known) };
}

function ofDatabase({ state, lossSeconds }: ReplicatedDatabase): Amount {
  if (lossSeconds === null) return { kind: state === "unknown" ? "unknown" : "unprotected" };
  return lossSeconds === 0 ? { kind: "nothing" } : { kind: "limited", seconds: lossSeconds };
}
