import { Database } from "lucide-react";
import type { DataKind } from "@/components/data-sets/data-kind";
import type { ClusterState } from "@/protocol/console-state";

const find = ({ databases }: ClusterState, resource: string) =>
  databases.find(({ name }) => name === resource);

export const databaseKind: DataKind = {
  icon: Database,
  isNamedByProduct: true,
  directory: (cluster, resource) =>
    find(cluster, resource)?.copies.find(({ report }) => report?.server)?.report?.server?.folder,
  link(cluster, resource, node) {
    const database = find(cluster, resource);
    const copy = database?.copies.find((each) => each.node === node);
    if (!database || !copy) return undefined;
    const { done = 0, total } = copy.report?.copy ?? {};
    // What the primary does, not what it was told to do (L2).
    const primary = database.copies.find((each) => each.node === database.primary)?.report;
    const isSynchronous = database.mode === "synchronous" && (!copy.canTakeOver || primary?.isSynchronous);
    return {
      mode: isSynchronous ? "synchronous" : "asynchronous",
      lagSeconds: copy.lagSeconds,
      percent: total ? (done / total) * 100 : null,
    };
  },
};
