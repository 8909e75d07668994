import type { FeatureUi } from "@/components/feature-ui";
import { logVerbs } from "@/features/logs/ui/log-verbs";

export const logUi = {
  verbs: logVerbs,
  pages: { logs: () => import("@/features/logs/ui/logs-page").then((m) => m.LogsPage) },
} as const satisfies FeatureUi;
