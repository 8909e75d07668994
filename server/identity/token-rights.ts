import { type TokenRights, tokenRightsSchema } from "@/protocol/api-tokens";
import { rightsWithin } from "@/protocol/role-order";
import type { Prisma } from "@/server/database/generated/client";
import { rightsOf } from "@/server/identity/standing-sessions";

export const withPerson = { user: { include: { clusterRoles: true } } } as const;
export type TokenRow = Prisma.ApiTokenGetPayload<{ include: typeof withPerson }>;

/** What the token may do now: what it was made for, and no more than its person may. */
export function rightsOfToken({ role, clusterRoles, user }: TokenRow): TokenRights {
  const limit = tokenRightsSchema.parse({ console: role, clusters: clusterRoles });
  if (!user) return limit;
  const rights = rightsWithin(rightsOf(user), limit);
  const clusters = Object.entries(rights.clusters).filter(([, each]) => each !== rights.console);
  return tokenRightsSchema.parse({ ...rights, clusters: Object.fromEntries(clusters) });
}
