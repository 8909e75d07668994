import { type AuditEntry, auditEntrySchema } from "@/protocol/audit";
import { maskSecretsInside } from "@/protocol/secrets-inside";
import type { ChainedEntry } from "@/server/audit/audit-chain";
import type { Prisma } from "@/server/database/generated/client";

type Row = Prisma.AuditEntryGetPayload<Record<string, never>>;

export const rowOf = ({ at, ...entry }: ChainedEntry): Prisma.AuditEntryCreateInput => ({
  ...entry,
  at: new Date(at),
});

/** As it stands in the database, whatever stands there: the chain judges it. */
export const chainedEntryOf = (row: Row): ChainedEntry =>
  ({ ...row, at: row.at.getTime() }) as Row & ChainedEntry;

/** Earlier releases recorded the old password in its values. The chain forbids rewriting them, so they are never shown or searched. */
export const PASSWORD_CHANGE = "session.change-password";

const JSON_TEXT = /"(?:[^"\\\p{Cc}]|\\["\\/bfnrt]|\\u[\da-f]{4})*"/gu;

/** An entry as the API tells it. */
export function auditEntryOf({ mac: _outside, ...row }: Row): AuditEntry {
  // They also kept secrets inside texts.
  const values =
    row.action === PASSWORD_CHANGE
      ? "{}"
      : row.values.replace(JSON_TEXT, (text) => JSON.stringify(maskSecretsInside(JSON.parse(text))));
  return auditEntrySchema.parse({ ...row, values, at: row.at.getTime() });
}
