import { kindsWithin } from "@/compiler/applications/applications";
import { withoutResource } from "@/compiler/editing/deletion";
import { requireDataSafe } from "@/compiler/safety/check-data";
import type { OperationType } from "@/protocol/operation";
import { requireDataElsewhere } from "@/server/operations/checks/require-data";
import type { OperationKind } from "@/server/operations/engine/operation-kind";
import { definitionWithout } from "@/server/operations/executors/change-membership";

type Foresee<T extends OperationType> = NonNullable<OperationKind<T>["foresee"]>;

export const foreseeDrain: Foresee<"node.drain"> = ({ clusterId, node }, parts) =>
  requireDataElsewhere(parts.stateOf(clusterId), node);

export const foreseeEviction: Foresee<"node.evict"> = async (request, parts) => {
  const { clusterId } = request;
  const { definition } = await parts.definitions.load(clusterId);
  if (definition.nodes.length > 1) definitionWithout(definition, request, parts.stateOf(clusterId));
};

export const foreseeGroupDeletion: Foresee<"group.delete"> = async ({ clusterId, group }, parts) => {
  const { definition } = await parts.definitions.load(clusterId);
  requireDataSafe(definition, withoutResource(definition, group), parts.stateOf(clusterId), {
    managed: kindsWithin(definition, group),
  });
};

/** The same machine keeps its data when it only joins the console again. */
export const foreseeReplacement: Foresee<"node.replace-server"> = async (
  { clusterId, node, serverId, abandonData },
  parts,
) => {
  if (parts.hasCluster(serverId)) return;
  const { definition } = await parts.definitions.load(clusterId);
  const nodes = definition.nodes.map((each) => (each.name === node ? { ...each, serverId } : each));
  requireDataSafe(definition, { ...definition, nodes }, parts.stateOf(clusterId), { abandonData });
};
