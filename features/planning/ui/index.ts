import { Workflow } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { scheduledMoveVerbs } from "@/features/planning/ui/move-verbs";
import { PendingNotice } from "@/features/planning/ui/pending-notice";
import { planningVerbs } from "@/features/planning/ui/planning-verbs";
import { priorityVerbs } from "@/features/planning/ui/priority-verbs";
import { standbyVerbs } from "@/features/planning/ui/standby-verbs";

export const planningUi = {
  verbs: [...planningVerbs, ...standbyVerbs, ...priorityVerbs, ...scheduledMoveVerbs],
  pages: { planning: () => import("@/features/planning/ui/planning-page").then((m) => m.PlanningPage) },
  pageIcons: { planning: Workflow },
  pageNotices: { PendingNotice },
} as const satisfies FeatureUi;
