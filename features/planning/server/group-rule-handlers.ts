import { groupRulesOf } from "@/compiler/editing/group-rules";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const groupRuleHandlers = ({ clusters }: FeatureParts): Pick<Handlers, "listGroupRules"> => ({
  listGroupRules: async ({ params }) =>
    groupRulesOf(clusters.require(params.id).definition).filter(({ from, to }) => from.group !== to.group),
});
