import { z } from "zod";
import { groupRuleSchema } from "@/protocol/dependencies";
import { idSchema } from "@/protocol/names";

const none = z.strictObject({});

export const dependencyMapApi = {
  /** Order and colocation rules between groups. */
  listGroupRules: {
    audit: null,
    method: "get",
    path: "/api/v1/clusters/{id}/group-rules",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: none,
    answer: z.array(groupRuleSchema),
  },
} as const;
