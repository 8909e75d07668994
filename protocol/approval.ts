import { z } from "zod";
import { dangerKindSchema, emergencyKindSchema } from "@/protocol/danger";
import { idSchema, textSchema } from "@/protocol/names";
import { operationSchema, operationTypeSchema } from "@/protocol/operation";

const none = z.strictObject({});
const ofOperation = {
  method: "post",
  params: z.strictObject({ id: idSchema }),
  query: none,
  answer: operationSchema,
} as const;

const emergencies = z.strictObject({
  dangers: z.array(emergencyKindSchema).max(emergencyKindSchema.options.length),
});

/** Dangerous operations and their second person; part of the table in api.ts. */
export const approvalApi = {
  /** It is done now, as it was asked. Problems `approval.own`, `approval.not-waiting`, `approval.asker-may-not`. */
  approveOperation: {
    ...ofOperation,
    inPerson: true,
    audit: "approval.approve",
    path: "/api/v1/operations/{id}/approval",
    body: none,
  },
  /** It will not be done. Problems `approval.own`, `approval.not-waiting`. */
  refuseOperation: {
    ...ofOperation,
    inPerson: true,
    audit: "approval.refuse",
    path: "/api/v1/operations/{id}/refusal",
    body: z.strictObject({ reason: textSchema.max(500).default("") }),
  },
  /** Only its requester may withdraw it. Problems `approval.not-yours`, `approval.not-waiting`. */
  withdrawOperation: {
    ...ofOperation,
    audit: "approval.withdraw",
    path: "/api/v1/operations/{id}/withdrawal",
    body: none,
  },
  /** Every danger, with the operations that can have it. */
  listDangers: {
    audit: null,
    method: "get",
    path: "/api/v1/dangers",
    params: none,
    query: none,
    body: none,
    answer: z.array(z.strictObject({ kind: dangerKindSchema, operations: z.array(operationTypeSchema) })),
  },
  /** Replaces the dangers that do not wait for a second person on this cluster. */
  setEmergencies: {
    inPerson: true,
    audit: "emergency.choose",
    method: "put",
    path: "/api/v1/clusters/{id}/emergencies",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: emergencies,
    answer: emergencies,
  },
  /** By a person who could have approved it, once it has ended. Problems `emergency.own`, `emergency.running`, `emergency.not-open`. */
  acknowledgeEmergency: {
    ...ofOperation,
    inPerson: true,
    audit: "emergency.acknowledge",
    path: "/api/v1/operations/{id}/acknowledgement",
    body: none,
  },
} as const;
