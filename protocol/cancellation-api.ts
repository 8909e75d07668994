import { z } from "zod";
import { idSchema } from "@/protocol/names";
import { operationSchema } from "@/protocol/operation";

const none = z.strictObject({});

/** Part of the table in api.ts. */
export const cancellationApi = {
  /**
   * Ends an operation at the next safe moment. Requires the same role as the operation. If it still waits for approval, it
   * is withdrawn. Problems `operation.not-cancellable`, `operation.ended`, `approval.not-yours`.
   */
  cancelOperation: {
    audit: "operation.cancel",
    method: "post",
    path: "/api/v1/operations/{id}/cancellation",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: none,
    answer: operationSchema,
  },
} as const;
