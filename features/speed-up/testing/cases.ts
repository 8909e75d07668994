import type { FeatureCases } from "@/e2e/feature-cases";

export const speedUpCases = {
  dialogsElsewhere: {
    "speed-up": "features/speed-up/speed-up.e2e.ts › an existing cluster gets faster settings",
  },
} satisfies FeatureCases;
