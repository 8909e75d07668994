import type { FeatureCases } from "@/e2e/feature-cases";

export const notificationCases = {
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["removeNotificationChannel"],
    "they need another service, and their results are searched through their lists": [
      "testNotificationChannel",
    ],
  },
} satisfies FeatureCases;
