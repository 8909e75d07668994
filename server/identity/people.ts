import { directoryRefusalSchema, type Person, type PersonSession } from "@/protocol/people";
import { problemError } from "@/protocol/phrase";
import type { Rights } from "@/protocol/role-order";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { rightsOf, type StandingSessions } from "@/server/identity/standing-sessions";
import { rightsOfToken, withPerson } from "@/server/identity/token-rights";

export interface People {
  list(): Promise<Person[]>;
  /** A user's current rights. None for an unknown or disabled user. */
  rightsOf(name: string): Promise<Rights>;
  /** @throws ProblemError `person.unknown` | `person.last-owner` | `cluster.unknown` */
  setRights(id: string, rights: Rights): Promise<void>;
  /** @throws ProblemError `person.unknown` | `person.last-owner` */
  setDisabled(id: string, disabled: boolean): Promise<void>;
  /** @throws ProblemError `person.unknown` */
  removeSecondFactor(id: string): Promise<void>;
  /** Active sessions, the newest first. @throws ProblemError `person.unknown` */
  sessions(id: string, asking: string): Promise<PersonSession[]>;
  /** @throws ProblemError `session.unknown` */
  endSession(id: string, sessionId: string): Promise<void>;
}

type Transaction = Prisma.TransactionClient;

/** The console's users. `ended` is called after sessions or rights may have ended. */
export function createPeople(database: Database, standing: StandingSessions, ended: () => void): People {
  const { prisma } = database;

  /** Changes one person while the owners are locked. */
  async function change(id: string, work: (transaction: Transaction) => Promise<unknown>): Promise<void> {
    database.require();
    await prisma.$transaction(async (transaction) => {
      await lockOwners(transaction);
      const known = await transaction.user.findUnique({ where: { id } });
      if (!known) throw unknownPerson();
      await work(transaction);
      const owners = { role: "owner", disabledAt: null } as const;
      if ((await transaction.user.count({ where: { ...owners, directoryLink: null } })) > 0) return;
      throw (await transaction.user.count({ where: owners })) > 0 ? lastLocalOwner() : lastOwner();
    });
    ended();
  }

  return {
    async rightsOf(name) {
      database.require();
      const row = await prisma.user.findUnique({
        where: { username: name },
        include: { clusterRoles: true },
      });
      return row && row.disabledAt === null ? rightsOf(row) : { console: null, clusters: {} };
    },
    async list() {
      database.require();
      const rows = await prisma.user.findMany({
        orderBy: { name: "asc" },
        include: {
          clusterRoles: true,
          accounts: { where: { providerId: "credential" }, select: { id: true } },
          providerLink: { select: { id: true } },
          directoryLink: true,
          sessions: { where: standing.standing() },
        },
      });
      return rows.map((row) => ({
        id: row.id,
        name: row.username ?? row.name,
        rights: rightsOf(row),
        disabledAt: row.disabledAt?.getTime() ?? null,
        createdAt: row.createdAt.getTime(),
        lastSignInAt: row.signedInAt?.getTime() ?? null,
        sessions: row.sessions.length,
        secondFactor: row.twoFactorEnabled,
        password: row.accounts.length > 0 || row.directoryLink !== null,
        linked: row.providerLink !== null,
        directory: row.directoryLink && {
          dn: row.directoryLink.dn,
          refusal: directoryRefusalSchema.nullable().parse(row.directoryLink.refusal),
        },
      }));
    },

    setRights: (id, rights) =>
      change(id, async (transaction) => {
        if ((await transaction.directoryLink.count({ where: { userId: id } })) > 0)
          throw managedInDirectory();
        await replaceRights(transaction, id, rights);
      }),

    setDisabled: (id, disabled) =>
      change(id, async (transaction) => {
        const { count } = await transaction.user.updateMany({
          where: { id, disabledAt: disabled ? null : { not: null } },
          data: { disabledAt: disabled ? new Date() : null },
        });
        if (count === 0) return;
        // Also at Enable: earlier releases kept the tokens of a disabled person.
        await transaction.session.deleteMany({ where: { userId: id } });
        await transaction.apiToken.deleteMany({ where: { userId: id } });
        await endPasswordLinks(transaction, id);
        await withdrawInvitationsOf(transaction, id);
      }),

    removeSecondFactor: (id) => change(id, (transaction) => removeSecondFactor(transaction, id)),

    async sessions(id, asking) {
      database.require();
      const person = await prisma.user.findUnique({
        where: { id },
        include: { sessions: { where: standing.standing(), orderBy: { createdAt: "desc" } } },
      });
      if (!person) throw unknownPerson();
      return person.sessions.map((row) => ({
        id: row.id,
        createdAt: row.createdAt.getTime(),
        seenAt: row.seenAt.getTime(),
        expiresAt: row.expiresAt.getTime(),
        address: row.ipAddress,
        browser: row.userAgent,
        own: row.id === asking,
      }));
    },

    async endSession(userId, id) {
      database.require();
      const { count } = await prisma.session.deleteMany({ where: { id, userId } });
      if (count === 0) throw unknownSession();
      ended();
    },
  };
}

/** @throws ProblemError `cluster.unknown` */
export async function replaceRights(transaction: Transaction, id: string, rights: Rights): Promise<void> {
  await limitTokens(transaction, id);
  await transaction.user.update({ where: { id }, data: { role: rights.console } });
  await transaction.clusterRole.deleteMany({ where: { userId: id } });
  await giveClusterRoles(transaction, id, rights.clusters);
  if (rights.console !== "owner") await withdrawInvitationsOf(transaction, id);
}

/** Before a person's rights change, each token is cut to the rights that it has now. So it never gains any. */
async function limitTokens(transaction: Transaction, userId: string): Promise<void> {
  for (const token of await transaction.apiToken.findMany({ where: { userId }, include: withPerson })) {
    const { console: role, clusters: clusterRoles } = rightsOfToken(token);
    await transaction.apiToken.updateMany({ where: { id: token.id }, data: { role, clusterRoles } });
  }
}

/** A new link or password ends the older links. */
export const endPasswordLinks = ({ invitation }: Pick<Transaction, "invitation">, userId: string) =>
  invitation.deleteMany({ where: { userId, usedAt: null } });

export async function removeSecondFactor(transaction: Transaction, id: string): Promise<void> {
  await transaction.twoFactor.deleteMany({ where: { userId: id } });
  await transaction.user.update({ where: { id }, data: { twoFactorEnabled: false } });
  await transaction.session.deleteMany({ where: { userId: id } });
}

/** A former owner could otherwise return through an invitation or a password link of their own. */
async function withdrawInvitationsOf(transaction: Transaction, userId: string): Promise<void> {
  const { name, username } = await transaction.user.findUniqueOrThrow({ where: { id: userId } });
  await transaction.invitation.deleteMany({ where: { usedAt: null, createdBy: username ?? name } });
}

/** Locked until the transaction ends, so that two owners cannot demote each other at once. */
const lockOwners = (transaction: Transaction) =>
  transaction.$queryRaw`SELECT "id" FROM "User" WHERE "role" = 'owner' ORDER BY "id" FOR UPDATE`;

/** @throws ProblemError `cluster.unknown` with the field */
async function giveClusterRoles(
  transaction: Transaction,
  userId: string,
  clusters: Rights["clusters"],
): Promise<void> {
  await requireClusters(transaction, clusters);
  await transaction.clusterRole.createMany({
    data: Object.entries(clusters).map(([clusterId, role]) => ({ userId, clusterId, role })),
  });
}

export async function requireClusters(
  { cluster }: Pick<Transaction, "cluster">,
  clusters: Rights["clusters"],
  place = "clusters",
): Promise<void> {
  const ids = Object.keys(clusters);
  const known = new Set((await cluster.findMany({ where: { id: { in: ids } } })).map(({ id }) => id));
  const missing = ids.find((id) => !known.has(id));
  if (missing === undefined) return;
  throw problemError({
    code: "cluster.unknown",
    detail: { fields: { [`${place}.${missing}`]: "cluster.unknown" } },
  });
}

export const unknownPerson = () => problemError({ code: "person.unknown" });

const unknownSession = () => problemError({ code: "session.unknown" });

const lastOwner = () => problemError({ code: "person.last-owner" });

const lastLocalOwner = () => problemError({ code: "person.last-local-owner" });

export const managedInDirectory = () => problemError({ code: "directory.managed-there" });
