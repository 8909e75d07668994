import type { FeatureCases } from "@/e2e/feature-cases";

export const cloudCases = {
  excusedEndpoints: { "they return what only real nodes can tell": ["identifyInstance"] },
} satisfies FeatureCases;
