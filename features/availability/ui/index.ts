import { Percent } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { availabilityVerbs } from "@/features/availability/ui/availability-verbs";

export const availabilityUi = {
  verbs: availabilityVerbs,
  pages: {
    availability: () =>
      import("@/features/availability/ui/availability-page").then((m) => m.AvailabilityPage),
  },
  applicationCards: {
    availability: () =>
      import("@/features/availability/ui/availability-card").then((m) => m.AvailabilityCard),
  },
  pageIcons: { availability: Percent },
} as const satisfies FeatureUi;
