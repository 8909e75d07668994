import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { Rights } from "@/protocol/role-order";
import type { AuditLog } from "@/server/audit/audit-log";
import { maskedValues } from "@/server/audit/masked-values";
import type { Database } from "@/server/database/database";
import { Prisma } from "@/server/database/generated/client";
import type { DirectoryPerson } from "@/server/identity/directory/directory-reader";
import { type Entitlement, grantsAnything, refused } from "@/server/identity/directory/entitlement";
import { replaceRights } from "@/server/identity/people";
import { rightsOf } from "@/server/identity/standing-sessions";

export interface Admitted {
  userId: string;
  entryId: string;
  name: string;
  rights: Rights;
}

/** The console's users that stand for directory entries. `ended` is called after sessions or rights may have ended. */
export class DirectoryPeople {
  constructor(
    private readonly database: Database,
    private readonly audit: Pick<AuditLog, "record">,
    private readonly ended: () => void,
  ) {}

  /** Whether this is the name of a person who is not from the directory. */
  async isLocal(name: string): Promise<boolean> {
    const where = { username: name.trim().toLowerCase(), directoryLink: null };
    return (await this.database.prisma.user.count({ where })) > 0;
  }

  /** Those who have access now. The others have nothing to lose, and are checked at their next sign-in. */
  async admitted(): Promise<Admitted[]> {
    const links = await this.database.prisma.directoryLink.findMany({
      where: { refusal: null },
      include: { user: { include: { clusterRoles: true } } },
    });
    return links.map(({ userId, entryId, user }) => ({
      userId,
      entryId,
      name: user.name,
      rights: rightsOf(user),
    }));
  }

  find(where: { userId: string } | { entryId: string }): Promise<{ userId: string; entryId: string } | null> {
    return this.database.prisma.directoryLink.findUnique({ where });
  }

  /** Adds a user without rights. Approvals and schedules refer to names, so a name is never given twice. */
  async add(person: DirectoryPerson, attempt = 1): Promise<{ userId: string }> {
    const id = randomUUID();
    const name = attempt === 1 ? person.name : person.name.replace("@", `~${attempt}@`);
    try {
      await this.database.prisma.user.create({
        data: {
          id,
          name,
          username: name,
          email: `${id}@console.invalid`,
          directoryLink: { create: { entryId: person.id, dn: person.dn, refusal: "no-group" } },
        },
      });
      return { userId: id };
    } catch (thrown) {
      if (!(thrown instanceof Prisma.PrismaClientKnownRequestError && thrown.code === "P2002")) throw thrown;
      return (await this.find({ entryId: person.id })) ?? this.add(person, attempt + 1);
    }
  }

  /** Gives a user exactly these rights. A refusal also ends sessions and deletes tokens. */
  async apply(userId: string, given: Entitlement, dn?: string): Promise<Entitlement & { name: string }> {
    const { isChanged, ...applied } = await this.database.prisma.$transaction(async (transaction) => {
      // Serialises a sign-in and a check of the same person.
      await transaction.$queryRaw`SELECT "userId" FROM "DirectoryLink" WHERE "userId" = ${userId} FOR UPDATE`;
      const link = await transaction.directoryLink.findUniqueOrThrow({
        where: { userId },
        include: { user: { include: { clusterRoles: true } } },
      });
      const { rights, refusal } = await withoutDeletedClusters(transaction, given);
      const isChanged = refusal !== link.refusal || !isDeepStrictEqual(rights, rightsOf(link.user));
      if (isChanged || (dn ?? link.dn) !== link.dn)
        await transaction.directoryLink.update({ where: { userId }, data: { refusal, dn } });
      if (isChanged) await replaceRights(transaction, userId, rights);
      if (refusal) {
        await transaction.session.deleteMany({ where: { userId } });
        await transaction.apiToken.deleteMany({ where: { userId } });
      }
      return { isChanged, rights, refusal, name: link.user.name };
    });
    if (!isChanged) return applied;
    this.ended();
    await this.audit.record({
      user: null,
      address: "",
      action: applied.refusal ? "directory.revoke" : "directory.grant",
      clusterId: null,
      operationId: null,
      subject: applied.name,
      values: maskedValues(applied.refusal ? { cause: applied.refusal } : applied.rights),
      reason: "",
      outcome: "succeeded",
      problem: null,
    });
    return applied;
  }
}

async function withoutDeletedClusters(
  { cluster }: Prisma.TransactionClient,
  given: Entitlement,
): Promise<Entitlement> {
  const named = Object.entries(given.rights.clusters);
  if (named.length === 0) return given;
  const rows = await cluster.findMany({ where: { id: { in: named.map(([id]) => id) } } });
  const existing = new Set(rows.map(({ id }) => id));
  const rights = { ...given.rights, clusters: Object.fromEntries(named.filter(([id]) => existing.has(id))) };
  return grantsAnything(rights) ? { rights, refusal: null } : refused("no-group");
}
