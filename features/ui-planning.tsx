import { DependencyMap } from "@/features/dependency-map/ui/dependency-map";
import { StandbyPairs } from "@/features/mutual-standby/ui/standby-pairs";
import type { PlanningTab } from "@/features/planning/page";
import { PlanningPage } from "@/features/planning/ui/planning-page";
import { PriorityTables } from "@/features/priorities/ui/priority-tables";
import { ConflictList } from "@/features/rule-conflicts/ui/conflict-list";
import { ScheduledMoveList } from "@/features/scheduled-moves/ui/scheduled-move-list";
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
