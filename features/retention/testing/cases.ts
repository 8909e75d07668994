import type { FeatureCases } from "@/e2e/feature-cases";

export const retentionCases = {
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["previewRetention", "changeRetention"],
  },
} satisfies FeatureCases;
