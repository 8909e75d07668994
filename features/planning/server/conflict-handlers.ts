import { conflictsOf } from "@/compiler/safety/conflicts";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const conflictHandlers = ({ clusters }: FeatureParts): Pick<Handlers, "listRuleConflicts"> => ({
  listRuleConflicts: async ({ params }) => conflictsOf(clusters.require(params.id).definition),
});
