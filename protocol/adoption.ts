import { z } from "zod";
import { groupKindSchema } from "@/protocol/group-state";
import { idSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

const adoptionFindingSchema = z.strictObject({
  severity: z
    .enum(["critical", "warning", "notice"])
    .describe("critical: the next failure stops a service or damages data; warning: it may"),
  finding: phraseSchema,
  remedy: phraseSchema,
});
export type AdoptionFinding = z.infer<typeof adoptionFindingSchema>;

const adoptionPreviewSchema = z.strictObject({
  nodes: z.array(z.strictObject({ name: z.string(), nodeId: z.number(), addresses: z.array(z.string()) })),
  groups: z.array(
    z.strictObject({ name: z.string(), kind: groupKindSchema, resources: z.array(z.string()) }),
  ),
  fenceDevices: z.array(z.strictObject({ name: z.string(), type: z.string(), nodes: z.array(z.string()) })),
  /** Settings that have no dialog and stay as they are: keys and elements, never their values. */
  carried: z.strictObject({ corosyncConf: z.array(z.string()), cib: z.array(z.string()) }),
  /** The worst first. */
  findings: z.array(adoptionFindingSchema),
});
export type AdoptionPreview = z.infer<typeof adoptionPreviewSchema>;

export const adoptionApi = {
  /** What adopting the cluster on these servers would record, and its risks. Changes nothing. */
  previewAdoption: {
    audit: "run.read",
    method: "post",
    path: "/api/v1/drafts/adoption",
    params: z.strictObject({}),
    query: z.strictObject({}),
    body: z.strictObject({ serverIds: z.array(idSchema).min(1).max(16) }),
    answer: adoptionPreviewSchema,
  },
} as const;
