import type { PrismaClient } from "@/server/database/generated/client";

/** By the collection in a path such as /api/v1/people/{id}: the name of its object with this id. */
export type SubjectNames = Record<string, (prisma: PrismaClient, id: string) => Promise<string | undefined>>;

/** The audit keeps names as they were, because the object may be renamed or deleted later. */
export const subjectNames: SubjectNames = {
  "api-tokens": async ({ apiToken }, id) => {
    const token = await apiToken.findUnique({ where: { id } });
    return token ? `${token.name} (${token.createdBy})` : undefined;
  },
  invitations: async ({ invitation }, id) => (await invitation.findUnique({ where: { id } }))?.name,
  people: async ({ user }, id) => (await user.findUnique({ where: { id } }))?.name,
  servers: async ({ server }, id) => (await server.findUnique({ where: { id } }))?.hostname,
};
