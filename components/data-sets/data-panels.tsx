"use client";
import { useTranslations } from "use-intl";
import { useConsoleView } from "@/components/console/use-console";
import type { DataItem } from "@/components/data-sets/data-items";
import { dataPanels } from "@/features/ui-data";
import type { ClusterState } from "@/protocol/console-state";

/** Details and commands of one disk, database or folder, and of its snapshots and remote site. */
export function DataPanels({ cluster, item }: { cluster: ClusterState; item: DataItem }) {
  const t = useTranslations("applicationData.picture");
  const isLive = useConsoleView(({ status }) => status === "live");
  const resources = [item.resource, ...(item.mount ? [item.mount] : [])];
  return (
    <>
      {isLive ? null : <p className="px-4 py-3 text-ink-soft">{t("silent")}</p>}
      {/* The features' own states are not reset while the console is silent. Hidden, they keep what the user entered. */}
      <div hidden={!isLive} className="overflow-x-auto">
        {Object.entries(dataPanels).map(([name, Panel]) => (
          <Panel key={name} cluster={cluster} resources={resources} />
        ))}
      </div>
    </>
  );
}
