import type { PlanningTab } from "@/features/planning/page";
import { ConflictList } from "@/features/planning/ui/conflict-list";
import { DependencyMap } from "@/features/planning/ui/dependency-map";
import { PlanningPage } from "@/features/planning/ui/planning-page";
import { PriorityTables } from "@/features/planning/ui/priority-tables";
import { ScheduledMoveList } from "@/features/planning/ui/scheduled-move-list";
import { StandbyPairs } from "@/features/planning/ui/standby-pairs";
import type { ClusterState } from "@/protocol/console-state";

/** The tabs of the Planning page. Separate from ui.ts, so that they load with the page. */
const tabs = {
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

export const PlanningWithTabs = (place: { clusterId: string; tab?: PlanningTab }) => (
  <PlanningPage {...place} tabs={tabs} />
);
