import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { applyEdits, groupProperties, resourceProperties } from "@/compiler/editing/apply-edit";
import { clusterProperties, nodeProperties } from "@/compiler/editing/cluster-properties";
import { elementXml, listElements } from "@/compiler/editing/configuration-elements";
import { deletionOf } from "@/compiler/editing/deletion";
import { dependenciesOf } from "@/compiler/editing/dependencies";
import { networkProperties, orderOf } from "@/compiler/editing/edit-networks";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { networkPathOf } from "@/compiler/editing/network-path";
import { propertyChanges } from "@/compiler/editing/property-changes";
import { atField } from "@/compiler/field-problems";
import { passwordWarnings } from "@/compiler/resource-secrets";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { goBack } from "@/compiler/safety/go-back";
import { withNewSecretsMasked, withSecrets } from "@/compiler/secret-values";
import { simulatedConfiguration } from "@/compiler/simulated-configuration";
import { serverFeatures } from "@/features/server";
import { merged, partsOf } from "@/protocol/feature-list";
import { ProblemError } from "@/protocol/problem";
import { surroundingsOf } from "@/protocol/surroundings";
import { visibleState } from "@/server/access/visible-state";
import { youOf } from "@/server/access/you";
import { approvalHandlers } from "@/server/approvals/approval-handlers";
import { attentionHandlers } from "@/server/attention/attention-handlers";
import { auditHandlers } from "@/server/audit/audit-handlers";
import { compileDraft } from "@/server/clusters/compile-draft";
import { explainObject } from "@/server/clusters/explain-object";
import { pastClusterHandlers } from "@/server/clusters/past-clusters";
import type { FeatureParts } from "@/server/feature-parts";
import { historyHandlers } from "@/server/history/cluster-history";
import { allChanges } from "@/server/http/all-changes";
import type { Handlers } from "@/server/http/api-routes";
import { connectedAgents, firstAnswer } from "@/server/http/cluster-agents";
import { readClusterSecurity } from "@/server/http/cluster-security";
import { directoryHandlers } from "@/server/http/directory-handlers";
import { peopleHandlers } from "@/server/http/people-handlers";
import { previewFoundCluster } from "@/server/http/preview-found-cluster";
import { previewPutBack } from "@/server/http/preview-put-back";
import { requireSimulated } from "@/server/http/require-simulated";
import { readEvents, readRevisions } from "@/server/http/stored-records";
import { tokenHandlers } from "@/server/http/token-handlers";
import { refuseUnsafeEdits, warningsOf } from "@/server/operations/checks/refuse-unsafe";
import { cancelHandler } from "@/server/operations/engine/cancel-handler";

const featureHandlers = (parts: FeatureParts) =>
  merged(partsOf(serverFeatures, "handlers").map((handlers) => handlers(parts)));

/** What each endpoint of protocol/api.ts does. All but the open ones run only for who may do it (api-routes.ts). */
export function createHandlers(parts: FeatureParts): Handlers {
  const { database, hub, servers, tokens, live, operations, clusters, access, people, version } = parts;
  const agentsOf = async (clusterId: string) => connectedAgents(clusters.require(clusterId).definition, hub);
  const earlier = (id: string, revision: number) =>
    clusters.revision(id, revision).catch((thrown) =>
      atField("revision", "revision.unknown", () => {
        throw thrown;
      }),
    );
  return {
    health: async () => ({
      status: database.state === "up" && live.current.disk === "ok" ? "ok" : "degraded",
      database: database.state,
      disk: live.current.disk,
      version,
    }),
    whoAmI: async ({ by }) => ({
      ...youOf(by.user),
      secondFactor: by.via === "session" && by.user.secondFactor,
      password: by.via === "session" && by.user.password,
      linked: by.via === "session" && by.user.linked,
      directory: by.via === "session" && by.user.directory,
      firstPassword: by.via === "session" && (await people.firstSignIn.isOf(by.user.name)),
      provider: parts.provider,
      version,
    }),
    getState: async ({ by }) => ({
      version: live.version,
      now: Date.now(),
      state: visibleState(live.current, by.user.rights),
    }),

    ...pastClusterHandlers(database, clusters),
    ...approvalHandlers(parts),
    async judgeOperation({ body, by }) {
      access.requireRole(by, body);
      return { refusal: await operations.judge(body) };
    },
    listOperations: ({ query }) => operations.list(query),
    getOperation: ({ params }) => operations.get(params.id),
    ...cancelHandler(operations, access, parts.approvals),

    createJoinToken({ by, body }) {
      const { clusterId } = body;
      if (clusterId) atField("clusterId", "cluster.unknown", () => clusters.require(clusterId));
      return tokens.create(by.user.name, body);
    },
    listJoinTokens: () => tokens.list(),
    async revokeJoinToken({ params }) {
      await tokens.revoke(params.id);
      return {};
    },
    async forgetServer({ params }) {
      await servers.forget(params.id);
      return {};
    },

    listFenceTypes: ({ params }) => hub.runTask(servers.require(params.id).id, "fence-types.list", {}),
    describeFenceType: ({ params }) =>
      hub.runTask(servers.require(params.id).id, "fence-type.describe", {
        type: params.type,
      }),
    listResourceTypes: async ({ params }) =>
      firstAnswer(await agentsOf(params.id), ({ serverId }) =>
        hub.runTask(serverId, "resource-types.list", {}),
      ),
    async describeResourceType({ params }) {
      return firstAnswer(await agentsOf(params.id), ({ serverId }) =>
        hub.runTask(serverId, "resource-type.describe", { type: params.type }),
      );
    },
    async validateResource({ params, body }) {
      const agents = await agentsOf(params.id);
      return {
        nodes: await Promise.all(
          agents.map(async ({ node, serverId }) => ({
            node,
            ...(await hub.runTask(serverId, "resource.validate", body)),
          })),
        ),
      };
    },
    async simulate({ params, body }) {
      requireSimulated(clusters.require(params.id).definition, body.change);
      const agents = await agentsOf(params.id);
      return firstAnswer(agents, ({ serverId }) => hub.runTask(serverId, "simulate", body));
    },
    async explain({ params }) {
      const { definition } = clusters.require(params.id);
      const said = await firstAnswer(await agentsOf(params.id), ({ serverId }) =>
        hub.runTask(serverId, "allocation.read", {}),
      );
      return explainObject(live.current.clusters[params.id], definition, said, params.name);
    },

    async getDefinition({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, definition };
    },
    async getGroupProperties({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, properties: groupProperties(definition, params.name) };
    },
    async getClusterProperties({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, properties: clusterProperties(definition) };
    },
    getClusterSecurity: ({ params, by }) =>
      readClusterSecurity(clusters.require(params.id).definition, { hub, database }, by.user.rights),
    async getFenceDevice({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, properties: fenceDeviceProperties(definition, params.name) };
    },
    async getNetworkProperties({ params }) {
      const { revision, definition } = clusters.require(params.id);
      const network = networkProperties(definition, params.name);
      const path = networkPathOf(definition, network);
      return { revision, properties: { network, order: orderOf(definition), path } };
    },
    async getNodeProperties({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, properties: nodeProperties(definition, params.name) };
    },
    async describeClusterOptions({ params }) {
      return firstAnswer(await agentsOf(params.id), ({ serverId }) =>
        hub.runTask(serverId, "cluster-options.describe", {}),
      );
    },
    async getResourceProperties({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, properties: resourceProperties(withSecrets(definition, "masked"), params.name) };
    },
    async getDependencies({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, dependencies: dependenciesOf(definition, params.name) };
    },
    async getDeletion({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, deletion: deletionOf(definition, params.name) };
    },
    async listConfigurationElements({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, elements: listElements(definition) };
    },
    async getConfigurationElement({ params }) {
      const { revision, definition } = clusters.require(params.id);
      return { revision, xml: elementXml(definition, params.section, params.element) };
    },
    async previewChange({ params, body }) {
      const { revision, definition } = clusters.require(params.id);
      const secrets = await clusters.secrets(params.id);
      if ("putBack" in body) {
        const state = live.current.clusters[params.id];
        return previewPutBack({ revision, definition, secrets }, state, await agentsOf(params.id), hub);
      }
      const then = "edits" in body ? null : await earlier(params.id, body.revision);
      const edits = "edits" in body ? body.edits : [];
      const changed = then
        ? goBack(definition, then)
        : settleLinks(definition, withNewSecretsMasked(applyEdits(definition, edits)));
      const wanted = withNodesFollowed(definition, changed);
      const around = surroundingsOf(definition.nodes.map(({ serverId }) => clusters.report(serverId).host));
      refuseUnsafeEdits(definition, wanted, edits, around);
      requireDataSafe(definition, wanted, clusters.state(params.id));
      const ofRevision = "revision" in body ? await clusters.revisionSecrets(params.id, body.revision) : {};
      const configuration = simulatedConfiguration(wanted, secrets);
      const simulation = await firstAnswer(await agentsOf(params.id), ({ serverId }) =>
        hub.runTask(serverId, "simulate.configuration", { configuration }),
      );
      return {
        revision,
        changes: allChanges(definition, wanted),
        properties: propertyChanges(definition, wanted),
        warnings: [
          ...warningsOf(definition, wanted, then, around),
          ...passwordWarnings(wanted, secrets, ofRevision),
        ],
        simulation,
      };
    },
    listRevisions: ({ params, query }) => readRevisions(database, clusters.require(params.id).id, query),
    async changesSinceRevision({ params }) {
      const { id, revision, definition } = clusters.require(params.id);
      const earlier = await clusters.revision(id, params.revision);
      return {
        revision,
        since: await readRevisions(database, id, { after: params.revision }),
        changes: allChanges(earlier, definition),
        properties: propertyChanges(earlier, definition),
      };
    },
    compileDraft: async ({ body }) => compileDraft(body.plan),
    previewAdoption: ({ body }) => previewFoundCluster(body.serverIds, parts),
    async checkAddress({ body, by }) {
      access.requireServers(by, Object.keys(body.adapters));
      const answers = await Promise.all(
        Object.entries(body.adapters).map(async ([serverId, adapter]) => ({
          server: atField(`adapters.${serverId}`, "server.unknown", () => servers.require(serverId)).hostname,
          ...(await hub.runTask(serverId, "address.check", { address: body.address, adapter })),
        })),
      );
      if (answers.length === 0) {
        throw new ProblemError({
          code: "input.invalid",
          message: "Nobody was named who could check the address.",
          detail: { fields: { adapters: "value.too-few" } },
        });
      }
      const taken = answers.find((answer) => answer.taken);
      return { taken: taken !== undefined, by: taken?.by ?? null, seenFrom: taken?.server ?? null };
    },
    listEvents: ({ query }) => readEvents(database, query),
    ...historyHandlers(parts),
    ...auditHandlers(parts),
    ...peopleHandlers(people),
    ...directoryHandlers(people.directory, database),
    ...tokenHandlers(parts.apiTokens),
    ...attentionHandlers(clusters),
    ...featureHandlers(parts),
  };
}
