import { randomUUID } from "node:crypto";
import { newlyUnderstood } from "@/compiler/cib-model/newly-understood";
import { clusterAddressOf, isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { mergeSecrets, resourceSecrets, withoutUnusedSecrets } from "@/compiler/resource-secrets";
import { withoutSecrets } from "@/compiler/secret-values";
import { type EmergencyKind, emergencyKindSchema } from "@/protocol/danger";
import { type Definition, definitionSchema, keptSecretsSchema, type Secrets } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { definitionRows } from "@/server/clusters/definition-rows";
import { replaceRows } from "@/server/clusters/replace-rows";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { seal, unseal } from "@/server/identity/secret-box";

export interface StoredCluster {
  id: string;
  revision: number;
  definition: Definition;
  creationOperationId: string | null;
  /** What is dangerous waits for a second person's approval: a matter of the console's, in no revision. */
  approval: boolean;
  /** Dangers that do not wait for it. */
  emergencies: EmergencyKind[];
}
export type ApprovalChange = Partial<Pick<StoredCluster, "approval" | "emergencies">>;
export interface Change {
  definition: Definition;
  /** Of devices not named here the secrets that are stored are kept. */
  secrets?: Secrets;
  author: string;
  reason: string;
  /** The revision the change was made for; null: a new cluster. */
  expectedRevision: number | null;
  creationOperationId: string | null;
}

export interface PastDefinition {
  revision: number;
  definition: Definition;
}

/** Deletes what a feature keeps for running clusters only, in the transaction that ends the cluster. */
export type DeleteWithCluster = (tx: Prisma.TransactionClient, clusterId: string) => Promise<unknown>;

const context = (clusterId: string, device: string) => `${clusterId}/${device}`;
const revisionContext = (clusterId: string, revision: number) => `${clusterId} revision ${revision}`;
const NO_SECRETS = new Uint8Array();

/** Definitions in the database: their rows, every revision, and secrets encrypted with a key that is not in it. */
export class DefinitionStore {
  constructor(
    private readonly database: Database,
    private readonly key: Buffer,
  ) {}

  async all(): Promise<StoredCluster[]> {
    this.database.require();
    const rows = await this.database.prisma.cluster.findMany({ where: { endedAt: null } });
    return Promise.all(
      rows.map(async ({ id, revision, creationOperationId, ...row }) => {
        const kept = await this.database.prisma.definitionRevision.findUniqueOrThrow({
          where: { clusterId_revision: { clusterId: id, revision } },
        });
        return {
          id,
          revision,
          creationOperationId,
          ...approvalOf(row),
          definition: readKept(kept).definition,
        };
      }),
    );
  }

  /** The secrets in force, in clear text, for compiling only. */
  async secrets(clusterId: string): Promise<Secrets> {
    this.database.require();
    const rows = await this.database.prisma.fenceDevice.findMany({ where: { clusterId } });
    const sealed = keptSecretsSchema.parse(
      Object.fromEntries(
        rows.map(({ name, secrets }) => [
          name,
          secrets ? JSON.parse(unseal(secrets, this.key, context(clusterId, name))) : {},
        ]),
      ),
    );
    const [newest] = await this.database.prisma.definitionRevision.findMany({
      where: { clusterId },
      orderBy: { revision: "desc" },
      take: 1,
    });
    // What is sealed is newer than what stood in clear text.
    return newest ? mergeSecrets(readKept(newest).secrets, sealed) : sealed;
  }

  /**
   * Stores a definition as the next revision, all or nothing. Secrets reach it only sealed.
   * @throws ProblemError `definition.changed` (another revision meanwhile) | `cluster.name-taken` | `database.down`
   */
  async save(clusterId: string, change: Change): Promise<StoredCluster> {
    this.database.require();
    const { expectedRevision, creationOperationId } = change;
    const apart = withoutSecrets(change.definition);
    const kept = expectedRevision === null ? {} : await this.secrets(clusterId);
    const { definition, secrets } = withoutUnusedSecrets(apart.definition, {
      ...mergeSecrets(kept, apart.secrets),
      ...change.secrets,
    });
    const revision = (expectedRevision ?? 0) + 1;
    const columns = {
      name: definition.name,
      description: definition.description,
      revision,
      fencingEnabled: isFencingEnabled(definition),
      address: clusterAddressOf(definition),
      tokenMs: definition.timing.tokenMs,
      witnessServerId: definition.witness?.serverId ?? null,
      creationOperationId,
    };
    const rows = this.#rowsOf(clusterId, definition, secrets);
    const approval = await this.database.prisma.$transaction(async (tx) => {
      if (expectedRevision === null) {
        if (await tx.cluster.findUnique({ where: { name: definition.name } }))
          throw nameTaken(definition.name);
        await tx.cluster.create({ data: { id: clusterId, ...columns } });
      } else {
        const namesake = await tx.cluster.findUnique({ where: { name: definition.name } });
        if (namesake && namesake.id !== clusterId) throw nameTaken(definition.name);
        const { count } = await tx.cluster.updateMany({
          where: { id: clusterId, revision: expectedRevision },
          data: columns,
        });
        if (count === 0) throw changedMeanwhile();
      }
      await replaceRows(tx, clusterId, rows);
      await tx.definitionRevision.create({
        data: {
          clusterId,
          revision,
          definition: asJson(definition),
          author: change.author,
          reason: change.reason,
          at: new Date(),
          isSealedInside: true,
          secrets: this.#sealRevision(clusterId, revision, resourceSecrets(definition, secrets)),
        },
      });
      return approvalOf(await tx.cluster.findUniqueOrThrow({ where: { id: clusterId } }));
    });
    return { id: clusterId, revision, definition, creationOperationId, ...approval };
  }

  /**
   * Seals the secrets that earlier versions stored in clear text, also after the restore of their backups. It looks at each
   * revision once. Answers in how many there was one.
   */
  async sealOld(onUnreadable: (clusterId: string) => void = () => {}): Promise<number> {
    const { prisma } = this.database;
    const unsealed = { OR: [{ secrets: null }, { isSealedInside: false }] };
    const clusters = await prisma.cluster.findMany({ where: { revisions: { some: unsealed } } });
    let found = 0;
    for (const { id, revision: newest, endedAt } of clusters) {
      const inForce = endedAt ? null : await this.secrets(id).catch(() => undefined);
      // Sealed with a lost key. The console must start, and the next start tries again.
      if (inForce === undefined) {
        onUnreadable(id);
        continue;
      }
      const old = await prisma.definitionRevision.findMany({
        where: { clusterId: id, ...unsealed },
        select: { revision: true },
      });
      for (const { revision } of old)
        if (await this.#sealOldRevision(id, revision, inForce, revision === newest)) found++;
    }
    return found;
  }

  /** `inForce` null: the cluster has ended, and keeps no secret. Answers whether there was one in clear text. */
  async #sealOldRevision(clusterId: string, revision: number, inForce: Secrets | null, isNewest: boolean) {
    const { prisma } = this.database;
    const where = { clusterId_revision: { clusterId, revision } };
    const { definition, secrets } = readKept(await prisma.definitionRevision.findUniqueOrThrow({ where }));
    const wasInClear = Object.keys(secrets).length > 0;
    const sealed = inForce ? await this.revisionSecrets(clusterId, revision) : {};
    const own = inForce ? resourceSecrets(definition, [sealed, secrets].reduce(mergeSecrets, inForce)) : {};
    await prisma.$transaction(async (tx) => {
      if (wasInClear && inForce && isNewest)
        await replaceRows(tx, clusterId, this.#rowsOf(clusterId, definition, inForce));
      await tx.definitionRevision.update({
        where,
        data: {
          secrets: this.#sealRevision(clusterId, revision, own),
          isSealedInside: true,
          ...(wasInClear && { definition: asJson(definition) }),
        },
      });
    });
    return wasInClear;
  }

  #sealRevision(clusterId: string, revision: number, secrets: Secrets) {
    if (Object.keys(secrets).length === 0) return NO_SECRETS;
    return seal(JSON.stringify(secrets), this.key, revisionContext(clusterId, revision));
  }

  /** The secrets that resources and alerts had in a revision, in clear text. */
  async revisionSecrets(clusterId: string, revision: number): Promise<Secrets> {
    this.database.require();
    const row = await this.database.prisma.definitionRevision.findUnique({
      where: { clusterId_revision: { clusterId, revision } },
      select: { secrets: true },
    });
    if (!row?.secrets?.length) return {};
    return keptSecretsSchema.parse(
      JSON.parse(unseal(row.secrets, this.key, revisionContext(clusterId, revision))),
    );
  }

  #rowsOf(clusterId: string, definition: Definition, secrets: Secrets) {
    return definitionRows(clusterId, definition, randomUUID, (name) =>
      definition.secretParameters[name] === undefined && secrets[name] === undefined
        ? null
        : seal(JSON.stringify(secrets[name] ?? {}), this.key, context(clusterId, name)),
    );
  }

  /** An earlier definition. @throws ProblemError `revision.unknown` */
  async revision(clusterId: string, revision: number): Promise<Definition> {
    this.database.require();
    const kept = await this.database.prisma.definitionRevision.findUnique({
      where: { clusterId_revision: { clusterId, revision } },
    });
    if (!kept) throw unknownRevision(revision);
    return readKept(kept).definition;
  }

  /** Marks a cluster as completely created. */
  async finishCreation(clusterId: string): Promise<void> {
    this.database.require();
    await this.database.prisma.cluster.update({
      where: { id: clusterId },
      data: { creationOperationId: null },
    });
  }

  async setApproval(clusterId: string, data: ApprovalChange): Promise<void> {
    this.database.require();
    await this.database.prisma.cluster.update({ where: { id: clusterId }, data });
  }

  /**
   * Ends a cluster: frees its servers and its name, and deletes its secrets. Its revisions, drills and roles stay. A
   * cluster whose creation never succeeded is deleted completely.
   */
  async remove(clusterId: string, features: readonly DeleteWithCluster[] = []): Promise<void> {
    this.database.require();
    await this.database.prisma.$transaction(async (tx) => {
      await tx.cluster.deleteMany({ where: { id: clusterId, creationOperationId: { not: null } } });
      const where = { clusterId };
      await tx.node.deleteMany({ where });
      await tx.network.deleteMany({ where });
      await tx.group.deleteMany({ where });
      await tx.fenceDevice.deleteMany({ where });
      await tx.definitionRevision.updateMany({
        where: { clusterId, secrets: { not: NO_SECRETS } },
        data: { secrets: NO_SECRETS },
      });
      await tx.fenceTest.deleteMany({ where });
      await tx.acknowledgement.deleteMany({ where });
      await tx.joinToken.deleteMany({ where });
      for (const deleteOwn of features) await deleteOwn(tx, clusterId);
      await tx.server.updateMany({ where: { joinedForId: clusterId }, data: { joinedForId: null } });
      await tx.cluster.updateMany({
        where: { id: clusterId },
        data: { name: clusterId, witnessServerId: null, endedAt: new Date() },
      });
    });
  }

  /** The last definition of a cluster that has ended; null: there is none, or an older version deleted it. */
  async past(id: string): Promise<PastDefinition | null> {
    this.database.require();
    const row = await this.database.prisma.cluster.findFirst({ where: { id, endedAt: { not: null } } });
    return row && { revision: row.revision, definition: await this.revision(id, row.revision) };
  }
}

const approvalOf = ({ approval, emergencies }: { approval: boolean; emergencies: string[] }) => ({
  approval,
  emergencies: emergencyKindSchema.options.filter((kind) => emergencies.includes(kind)),
});

/** An emptied field is there with no value, which JSON has not. */
const asJson = (definition: Definition) => JSON.parse(JSON.stringify(definition)) as object;

/** Revisions of before a secret was known as one may have it in clear: what reads them gets it apart. */
const readKept = ({ definition }: { definition: unknown }) =>
  withoutSecrets(newlyUnderstood(definitionSchema.parse(definition)));

const changedMeanwhile = () => problemError({ code: "definition.changed" });

const nameTaken = (name: string) => problemError({ code: "cluster.name-taken", params: { cluster: name } });

const unknownRevision = (revision: number) =>
  problemError({ code: "revision.unknown", params: { revision } });
