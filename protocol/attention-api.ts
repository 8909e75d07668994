import { z } from "zod";
import { attentionSchema } from "@/protocol/attention";
import { idSchema, instantSchema, textSchema } from "@/protocol/names";

const none = z.strictObject({});
const params = z.strictObject({ id: idSchema });
const item = textSchema.min(1).max(300).describe("id of the item, `group-down:Web`");

/** Acknowledging items of a cluster's attention list; part of the table in api.ts. */
export const attentionApi = {
  /**
   * Moves an item to the end of the list. An acknowledged failover leaves the list. Problems `attention.unknown`,
   * `attention.past`.
   */
  acknowledgeAttention: {
    audit: "attention.acknowledge",
    method: "post",
    path: "/api/v1/clusters/{id}/acknowledgements",
    params,
    query: none,
    body: z.strictObject({
      item,
      reason: textSchema.max(500).default(""),
      /** null: until the item changes. */
      until: instantSchema.max(253_402_300_799_999).nullable().default(null),
    }),
    answer: attentionSchema,
  },
  /** Returns the item to its place in the list. */
  withdrawAcknowledgement: {
    audit: "attention.withdraw-acknowledgement",
    method: "post",
    path: "/api/v1/clusters/{id}/acknowledgements/withdrawal",
    params,
    query: none,
    body: z.strictObject({ item }),
    answer: none,
  },
} as const;
