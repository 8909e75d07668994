import type { FeatureCases } from "@/e2e/feature-cases";

export const backupCases = {
  excusedEndpoints: {
    "they need another service, and their results are searched through their lists": ["startBackup"],
    "they return the console's own keys to an owner": ["downloadBackup"],
  },
} satisfies FeatureCases;
