import { randomUUID } from "node:crypto";
import { adopt } from "@/compiler/adopt/adopt";
import { findingsOf } from "@/compiler/adopt/findings";
import type { RequestOf } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { DefinitionBook } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { askServer, requireOneCluster } from "@/server/operations/steps/ask-server";

interface Parts {
  definitions: DefinitionBook;
  participant(serverId: string): Participant;
  clusterMade(clusterId: string): void;
  clusterNames(): string[];
}

/** cluster.adopt: reads a running cluster from its servers and records it. Nothing on them is changed. */
export async function adoptCluster(
  run: OperationRun,
  request: RequestOf<"cluster.adopt">,
  parts: Parts,
): Promise<void> {
  const servers = request.serverIds.map((id) => parts.participant(id));
  const told = await settleAll(
    servers.map((server) =>
      run.step(phrase("step.read-cluster", { node: server.name }), { node: server.name }, () =>
        askServer(run, server),
      ),
    ),
  );
  const on = await run.step(phrase("step.compare-servers"), {}, async () => requireOneCluster(told));
  const { xml } = await run.step(phrase("step.read-cib", { node: on.name }), { node: on.name }, () =>
    run.task(on, "cib.read", {}),
  );
  const { definition, secrets } = await run.step(phrase("step.understand"), {}, async () =>
    adopt(
      { corosyncConf: told[0]?.corosyncConf ?? "", cib: xml, servers: told },
      { name: request.name, taken: parts.clusterNames() },
    ),
  );
  for (const { finding, remedy } of findingsOf(definition, told))
    await run.check(phrase("check.safety"), {}, async () => ({ state: "warning", finding, remedy }));
  const clusterId = randomUUID();
  await run.step(phrase("step.store"), {}, () =>
    parts.definitions.create({
      clusterId,
      definition,
      secrets,
      author: run.user,
      reason: revisionReason("revised.adopted"),
      creationOperationId: null,
    }),
  );
  parts.clusterMade(clusterId);
}

/** cluster.release: forgotten here, untouched there. */
export async function releaseCluster(
  run: OperationRun,
  request: RequestOf<"cluster.release">,
  parts: ClusterParts & { forgetDeparture(serverId: string): Promise<void> },
): Promise<void> {
  const { clusterId, definition } = await parts.definitions.load(request.clusterId);
  const afterwards = await prepareApplications(run, parts, "release", { clusterId, before: definition });
  // After a failed eviction, a node would count as one that left, and be cleaned.
  for (const { serverId } of definition.nodes) await parts.forgetDeparture(serverId);
  await run.step(phrase("step.release"), {}, () => parts.definitions.remove(clusterId));
  await afterwards();
}
