import type { Prisma } from "@/server/database/generated/client";

/** Serialises transactions that use the same name, such as the two requests of a double click. */
export const lockName = (transaction: Prisma.TransactionClient, name: string) =>
  transaction.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${name}))`;
