import type { FeatureCases } from "@/e2e/feature-cases";
import { hostileTexts } from "@/protocol/testing/bad-values";

export const logCases = {
  badInAddress: {
    "query.source": [...hostileTexts, "nothing"],
    "query.source.*": [...hostileTexts, "nothing"],
    "query.level": [...hostileTexts, "nothing"],
  },
} satisfies FeatureCases;
