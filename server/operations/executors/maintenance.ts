import { groupsOf } from "@/compiler/editing/cluster-objects";
import { findResource } from "@/compiler/editing/find-resource";
import { withMaintenance } from "@/compiler/editing/maintenance";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import { type ClusterParts, commander } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { requireNode } from "@/server/operations/executors/node-operations";
import { changeAtOnce } from "@/server/operations/steps/change-at-once";

type Request = RequestOf<"cluster.maintenance" | "group.maintenance" | "resource.maintenance">;

/** Maintenance of the cluster, a group or a resource: decided in the definition, so that it outlives everything. */
export async function setMaintenance(
  run: OperationRun,
  request: Request,
  parts: ClusterParts,
): Promise<void> {
  const { clusterId, on } = request;
  const id =
    request.type === "cluster.maintenance" ? null : "group" in request ? request.group : request.resource;
  const reason =
    id === null
      ? revisionReason(on ? "revised.maintenance-began" : "revised.maintenance-ended")
      : revisionReason(on ? "revised.maintenance-of-began" : "revised.maintenance-of-ended", { name: id });
  const { definition: before } = await parts.definitions.load(clusterId);
  const groups = groupsOf(before)
    .filter(({ name, resources }) => id === null || name === id || resources.some((each) => each.name === id))
    .map(({ name }) => name);
  const afterwards = await prepareApplications(run, parts, "maintenance", {
    clusterId,
    before,
    on,
    groups,
    node: null,
  });
  await changeAtOnce(run, parts, {
    clusterId,
    reason,
    change(now) {
      const known = groupsOf(now).some(
        ({ name, resources }) => name === id || resources.some((resource) => resource.name === id),
      );
      if (id !== null && !known) throw unknown(id);
      if (id !== null && !findResource(now, id)) throw withoutMembers(id);
      return withMaintenance(now, id, on);
    },
  });
  await afterwards();
}

/** node.maintenance: an attribute of the node, which is Pacemaker's own to keep. */
export async function setNodeMaintenance(
  run: OperationRun,
  request: RequestOf<"node.maintenance">,
  parts: ClusterParts,
): Promise<void> {
  const { node, on } = request;
  const stored = await parts.definitions.load(request.clusterId);
  requireNode(stored.definition, node);
  const told = on ? phrase("step.maintenance-on", { node }) : phrase("step.maintenance-off", { node });
  const through = await commander(run, parts, stored);
  const { clusterId, definition: before } = stored;
  const groups = groupsOf(before).map(({ name }) => name);
  const afterwards = await prepareApplications(run, parts, "maintenance", {
    clusterId,
    before,
    on,
    groups,
    node,
  });
  await run.step(told, { node: through.name }, () =>
    run.task(through, "node.maintenance", { node, on, seconds: 30 }, 50),
  );
  await afterwards();
}

const unknown = (name: string) => problemError({ code: "object.unknown", params: { name } });

/** An empty group exists in the definition only. */
const withoutMembers = (group: string) => problemError({ code: "group.without-members", params: { group } });
