"use client";
import { LiveOnly } from "@/components/console/live-only";
import type { DataItem } from "@/components/data-sets/data-items";
import { dataPanels } from "@/features/ui-data";
import type { ClusterState } from "@/protocol/console-state";

/** Details and commands of one disk, database or folder, and of its snapshots and remote site. */
export function DataPanels({ cluster, item }: { cluster: ClusterState; item: DataItem }) {
  const resources = [item.resource, ...(item.mount ? [item.mount] : [])];
  return (
    <LiveOnly className="overflow-x-auto">
      {Object.entries(dataPanels).map(([name, Panel]) => (
        <Panel key={name} cluster={cluster} resources={resources} />
      ))}
    </LiveOnly>
  );
}
