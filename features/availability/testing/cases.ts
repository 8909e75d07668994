import type { FeatureCases } from "@/e2e/feature-cases";
import { hostileTexts } from "@/protocol/testing/bad-values";

export const availabilityCases = {
  badInAddress: {
    "query.period": [...hostileTexts, "2026-02-30"],
    "query.timeZone": [...hostileTexts, "Mars"],
  },
  excusedEndpoints: { "they return names, times and settings that the caller has sent": ["setServiceCheck"] },
} satisfies FeatureCases;
