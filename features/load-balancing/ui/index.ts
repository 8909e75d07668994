import { Split } from "lucide-react";
import { useTranslations } from "use-intl";
import type { FeatureUi } from "@/components/feature-ui";
import { farmVerbs } from "@/features/load-balancing/ui/farm-verbs";

const page = () => import("@/features/load-balancing/ui/farms-page");
const TabLabel = () => useTranslations("farms")("tab");

export const farmUi = {
  verbs: farmVerbs,
  pages: { farms: () => page().then((m) => m.FarmsPage) },
  pageIcons: { farms: Split },
  instanceState: ({ farms }, { groups }, node) =>
    farms
      .find(({ name, state }) => state !== "offline" && groups.includes(name))
      ?.servers.find((server) => server.node === node)?.state ?? null,
  applicationTab: {
    id: "farm",
    Label: TabLabel,
    isFirst: true,
    concerns: ({ kinds }) => kinds.includes("farm"),
    load: () => page().then((m) => m.FarmTab),
  },
} as const satisfies FeatureUi;
