import { PackagePlus } from "lucide-react";
import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const applicationVerbs: readonly Verb[] = [
  {
    id: "new-application",
    icon: PackagePlus,
    asks: "group.create",
    on: inCluster,
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-application", () =>
      import("@/features/application-templates/ui/application-wizard").then((m) => m.ApplicationWizard),
    ),
  },
];
