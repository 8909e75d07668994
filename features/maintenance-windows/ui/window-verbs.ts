import { changeable } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const maintenanceWindowVerbs: readonly Verb[] = [
  {
    id: "maintenance-windows",
    label: "maintenanceWindows.verbs.maintenance-windows",
    asks: "addMaintenanceWindow",
    on: inCluster,
    section: "state",
    menus: { cluster: { before: "update-agents" } },
    unavailable: changeable,
    run: clusterDialog("maintenance-windows", () =>
      import("@/features/maintenance-windows/ui/windows-dialog").then((m) => m.WindowsDialog),
    ),
  },
];
