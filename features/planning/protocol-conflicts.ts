import { z } from "zod";
import { idSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

const none = z.strictObject({});

export const conflictApi = {
  /** Rules of a cluster that contradict each other. Previews have new ones among their warnings. */
  listRuleConflicts: {
    audit: null,
    method: "get",
    path: "/api/v1/clusters/{id}/rule-conflicts",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: none,
    answer: z.array(phraseSchema),
  },
} as const;
