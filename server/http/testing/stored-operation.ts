import { randomUUID } from "node:crypto";
import type { Prisma } from "@/server/database/generated/client";

/** The row of an operation that began and succeeded at this time. */
export const storedOperation = (at: Date, changes: Partial<Prisma.OperationCreateManyInput> = {}) => ({
  id: randomUUID(),
  type: "cluster.validate",
  subject: "Shop",
  requestedBy: "admin",
  state: "succeeded" as const,
  requestedAt: at,
  startedAt: at,
  endedAt: at,
  request: {},
  steps: [],
  ...changes,
});
