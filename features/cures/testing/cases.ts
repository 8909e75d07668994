import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";

/** `servers.cure` needs a server's id, so its bad values are in server/testing/bad-requests.ts. */
export const cureCases = {
  excusedEndpoints: { "it returns what only a real server can tell": ["previewCure"] },
  secondMonth: { "servers.cure": excuses.ownTests },
} satisfies FeatureCases;
