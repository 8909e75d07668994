"use client";
import type { ComponentType } from "react";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { useCluster } from "@/components/console/use-console";
import { addressOf } from "@/components/place/place";
import { Link } from "@/components/ui/link";
import { type PlanningTab, planningTabs } from "@/features/planning/page";
import { ConflictList } from "@/features/planning/ui/conflict-list";
import { DependencyMap } from "@/features/planning/ui/dependency-map";
import { PriorityTables } from "@/features/planning/ui/priority-tables";
import { ScheduledMoveList } from "@/features/planning/ui/scheduled-move-list";
import { StandbyPairs } from "@/features/planning/ui/standby-pairs";
import type { ClusterState } from "@/protocol/console-state";

const tabs: Record<PlanningTab, ComponentType<{ cluster: ClusterState }>> = {
  "mutual-standby": StandbyPairs,
  priorities: PriorityTables,
  dependencies: ({ cluster }: { cluster: ClusterState }) => (
    <>
      <ConflictList cluster={cluster} />
      <DependencyMap cluster={cluster} />
    </>
  ),
  "scheduled-moves": ScheduledMoveList,
};

export function PlanningPage({ clusterId, tab = planningTabs[0] }: { clusterId: string; tab?: PlanningTab }) {
  const t = useTranslations("planning");
  const cluster = useCluster(clusterId);
  if (!cluster) return null;
  const Tab = tabs[tab];
  return (
    <div className="flex h-full flex-col overflow-auto bg-surface">
      <header className="flex flex-wrap items-center gap-2 border-line border-b px-3 py-1.5">
        <h1 className="font-semibold text-[15px]">{t("title", { name: cluster.name })}</h1>
        <nav aria-label={t("topics")} className="flex flex-wrap gap-1">
          {planningTabs.map((each) => (
            <Link
              key={each}
              href={addressOf({ kind: "planning", clusterId, tab: each })}
              aria-current={each === tab ? "page" : undefined}
              className="rounded px-2 py-1 hover:bg-hover aria-[current]:bg-accent-soft aria-[current]:font-semibold"
            >
              {t(`verbs.${each}`)}
            </Link>
          ))}
        </nav>
      </header>
      <div className="flex flex-col gap-3 p-3">
        <Queries>
          <Tab key={clusterId} cluster={cluster} />
        </Queries>
      </div>
    </div>
  );
}
