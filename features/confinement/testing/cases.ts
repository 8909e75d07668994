import type { FeatureCases } from "@/e2e/feature-cases";

export const confinementCases = {
  dialogsElsewhere: { denials: "features/confinement/selinux.e2e.ts › a denied port is explained" },
} satisfies FeatureCases;
