import { separateSecrets } from "@/compiler/resource-secrets";
import { goBack } from "@/compiler/safety/go-back";
import { CHANGE, equivalentOf } from "@/features/equivalent-commands/compiler/equivalents";
import { definitionAfter, scriptsOf } from "@/features/equivalent-commands/compiler/scripts";
import { withSecretsToSet } from "@/features/equivalent-commands/compiler/secrets-to-set";
import { operationRequestSchema } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { groupsOn } from "@/server/clusters/groups-on";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import { operationKinds } from "@/server/operations/engine/operation-kinds";

export const commandHandlers = ({
  clusters,
  database,
  operations,
}: FeatureParts): Pick<Handlers, "previewCommands" | "getOperationCommands"> => ({
  async previewCommands({ params, body }) {
    const { id, definition: before } = clusters.require(params.id);
    const after =
      body.type === "configuration.revert"
        ? goBack(before, await clusters.revision(id, body.revision))
        : definitionAfter(before, body, (node) => groupsOn(clusters.state(id)?.groups ?? {}, node));
    if (!after && equivalentOf(body) === CHANGE)
      return { pcs: "", crm: "", notes: [phrase("commands.afterwards")] };
    if (!after) return scriptsOf(body, null);
    // Not compared with the stored values, which would confirm a guess.
    const { definition, secrets } = separateSecrets(after, {});
    return scriptsOf(body, { before: withSecretsToSet(before, {}, secrets), after: definition });
  },

  async getOperationCommands({ params }) {
    const operation = await operations.get(params.id);
    database.require();
    const { prisma } = database;
    const row = await prisma.operation.findUnique({ where: { id: operation.id }, select: { request: true } });
    const request = operationRequestSchema.safeParse(row?.request).data ?? null;
    const { clusterId, type } = operation;
    // These run beside changes, whose revisions are not theirs.
    const kind = Object.entries(operationKinds).find(([name]) => name === type)?.[1];
    if (
      !clusterId ||
      !clusters.state(clusterId) ||
      operation.state !== "succeeded" ||
      kind?.isParallel ||
      kind?.onlyLooks
    )
      return scriptsOf(request, null);
    const {
      _min: { revision: first },
      _max: { revision: last },
    } = await prisma.definitionRevision.aggregate({
      where: { clusterId, at: { gte: new Date(operation.startedAt), lte: new Date(operation.endedAt) } },
      _min: { revision: true },
      _max: { revision: true },
    });
    if (first === null || last === null || type === "cluster.adopt") return scriptsOf(request, null);
    // Retention may have deleted the revision before the operation.
    if (
      first > 1 &&
      (await prisma.definitionRevision.count({ where: { clusterId, revision: first - 1 } })) === 0
    )
      return scriptsOf(request, null);
    const after = await clusters.revision(clusterId, last);
    if (first === 1) return scriptsOf(request, { before: null, after });
    const before = withSecretsToSet(
      await clusters.revision(clusterId, first - 1),
      await clusters.revisionSecrets(clusterId, first - 1),
      await clusters.revisionSecrets(clusterId, last),
    );
    return scriptsOf(request, { before, after });
  },
});
