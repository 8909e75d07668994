import type { FeatureCases } from "@/e2e/feature-cases";

export const backupCases = {
  excusedEndpoints: {
    "they need another service, and their results are searched through their lists": ["startBackup"],
  },
} satisfies FeatureCases;
