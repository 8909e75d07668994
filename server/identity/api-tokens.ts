import { createHash, randomBytes, randomUUID } from "node:crypto";
import { DAY_MS } from "@/common/time-units";
import type { ApiToken } from "@/protocol/api-tokens";
import { problemError } from "@/protocol/phrase";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { lockName } from "@/server/database/lock-name";
import type { TokenHolder } from "@/server/identity/caller";
import { requireClusters } from "@/server/identity/people";
import type { SignedIn } from "@/server/identity/standing-sessions";
import { rightsOfToken, type TokenRow, withPerson } from "@/server/identity/token-rights";

const EXPIRED_LISTED_MS = 30 * DAY_MS;
/** Valid ones of a person. Every viewer can create them, and owners list them all. */
const PERSONAL_MAX = 100;
const USE_NOTED_EVERY_MS = 60_000;
/** The beginning tells people, and programs that look for leaked secrets, what it is. */
const secretForm = /^ust1_[A-Za-z0-9_-]{43}$/;
/** The names that `holder` gives. */
const holderNameForm = /^(?:service ([^\s(]+)|(\S+) \((\S+)\))$/;

type NewToken = Pick<ApiToken, "name" | "rights" | "dangerous"> & { validDays: number };

export interface ApiTokens {
  /** Of one person; null: everybody's and the services'. */
  list(userId: string | null): Promise<ApiToken[]>;
  /** For a program that lends the rights of `by`, or as `service` has its own. @throws ProblemError `api-token.name-taken` | `api-token.too-many` | `cluster.unknown` */
  create(
    asked: NewToken,
    by: SignedIn["user"],
    kind: "personal" | "service",
  ): Promise<ApiToken & { secret: string }>;
  /** One of a person; null: anybody's. @throws ProblemError `api-token.unknown` */
  revoke(id: string, userId: string | null): Promise<void>;
  /** Who holds this secret now; null: nobody. @throws ProblemError `database.down` */
  find(secret: string): Promise<TokenHolder | null>;
  /** Who holds the token with this id now; null: nobody any more. @throws ProblemError `database.down` */
  holder(id: string): Promise<TokenHolder | null>;
  /** The same by the name under which its actions are recorded. @throws ProblemError `database.down` */
  holderNamed(name: string): Promise<TokenHolder | null>;
}

const hashOf = (secret: string) => createHash("sha256").update(secret).digest("hex");

/** Programs come in with a secret of 256 random bits, of which only a hash is kept: it cannot be guessed or read back. */
export function createApiTokens(database: Database): ApiTokens {
  const { prisma } = database;
  const standing = () => ({ expiresAt: { gt: new Date() } });
  const ofPerson = (userId: string | null) => (userId === null ? {} : { userId });

  return {
    async list(userId) {
      database.require();
      const rows = await prisma.apiToken.findMany({
        where: { ...ofPerson(userId), expiresAt: { gt: new Date(Date.now() - EXPIRED_LISTED_MS) } },
        orderBy: { createdAt: "desc" },
        include: withPerson,
      });
      return rows.filter(({ user }) => !user?.disabledAt).map(shown);
    },

    async create({ name, rights, dangerous, validDays }, by, kind) {
      database.require();
      await requireClusters(prisma, rights.clusters, "rights.clusters");
      const userId = kind === "personal" ? by.id : null;
      const secret = `ust1_${randomBytes(32).toString("base64url")}`;
      const createdAt = new Date();
      const row = await prisma.$transaction(async (rows) => {
        await lockName(rows, `tokens of ${userId}`);
        if ((await rows.apiToken.count({ where: { name, userId, ...standing() } })) > 0)
          throw nameTaken(name);
        if (userId && (await rows.apiToken.count({ where: { userId, ...standing() } })) >= PERSONAL_MAX)
          throw problemError({ code: "api-token.too-many", params: { count: PERSONAL_MAX } });
        return rows.apiToken.create({
          data: {
            id: randomUUID(),
            secretHash: hashOf(secret),
            name,
            userId,
            dangerous,
            createdBy: by.name,
            role: rights.console,
            clusterRoles: rights.clusters,
            createdAt,
            expiresAt: new Date(createdAt.getTime() + validDays * DAY_MS),
          },
          include: withPerson,
        });
      });
      return { ...shown(row), secret };
    },

    async revoke(id, userId) {
      database.require();
      const { count } = await prisma.apiToken.deleteMany({ where: { id, ...ofPerson(userId) } });
      if (count === 0) throw unknownToken();
    },

    async find(secret) {
      database.require();
      if (!secretForm.test(secret)) return null;
      const row = await standingRow({ secretHash: hashOf(secret) });
      if (row) await noteUse(row);
      return row && holder(row);
    },

    async holder(id) {
      database.require();
      const row = await standingRow({ id });
      return row && holder(row);
    },

    async holderNamed(recorded) {
      database.require();
      const [, service, username, name] = holderNameForm.exec(recorded) ?? [];
      if (!service && !username) return null;
      const row = await standingRow(service ? { name: service, userId: null } : { name, user: { username } });
      return row && holder(row);
    },
  };

  async function standingRow(which: Prisma.ApiTokenWhereInput): Promise<TokenRow | null> {
    const row = await prisma.apiToken.findFirst({ where: { ...which, ...standing() }, include: withPerson });
    return row?.user?.disabledAt ? null : row;
  }

  async function noteUse({ id, usedAt }: TokenRow): Promise<void> {
    const now = Date.now();
    if (usedAt && usedAt.getTime() > now - USE_NOTED_EVERY_MS) return;
    // It may have been revoked just now, which the next request is told.
    await prisma.apiToken.updateMany({ where: { id }, data: { usedAt: new Date(now) } });
  }
}

/** Neither name can be a person's: those have no spaces. */
const holder = (row: TokenRow): TokenHolder => ({
  via: "token",
  user: row.user
    ? {
        id: row.user.id,
        name: `${row.user.username ?? row.user.name} (${row.name})`,
        rights: rightsOfToken(row),
      }
    : { id: row.id, name: `service ${row.name}`, rights: rightsOfToken(row) },
  tokenId: row.id,
  dangerous: row.dangerous,
  person: row.createdBy,
});

const shown = (row: TokenRow): ApiToken => ({
  id: row.id,
  name: row.name,
  rights: rightsOfToken(row),
  dangerous: row.dangerous,
  createdBy: row.createdBy,
  person: row.user ? (row.user.username ?? row.user.name) : null,
  createdAt: row.createdAt.getTime(),
  expiresAt: row.expiresAt.getTime(),
  usedAt: row.usedAt?.getTime() ?? null,
});

const nameTaken = (name: string) =>
  problemError({
    code: "api-token.name-taken",
    params: { name },
    detail: { fields: { name: "name.taken" } },
  });

const unknownToken = () => problemError({ code: "api-token.unknown" });
