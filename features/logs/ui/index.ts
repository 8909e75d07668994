import { FileText } from "lucide-react";
import { useTranslations } from "use-intl";
import type { FeatureUi } from "@/components/feature-ui";
import { logVerbs } from "@/features/logs/ui/log-verbs";

const TabLabel = () => useTranslations("lists")("titles.logs");

export const logUi = {
  verbs: logVerbs,
  pages: { logs: () => import("@/features/logs/ui/logs-page").then((m) => m.LogsPage) },
  applicationTab: {
    id: "logs",
    Label: TabLabel,
    isFirst: false,
    concerns: () => true,
    load: () => import("@/features/logs/ui/log-tab").then((m) => m.LogTab),
  },
  pageIcons: { logs: FileText },
} as const satisfies FeatureUi;
