import { checkResource } from "@/compiler/editing/check-group";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { withMember, withOnline } from "@/compiler/editing/edit-groups";
import { problemsOf, requireNone } from "@/compiler/field-problems";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { requireActing } from "@/server/operations/checks/require-acting";
import { type ClusterParts, commander } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { changeAtOnce } from "@/server/operations/steps/change-at-once";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { forgetFailovers } from "@/server/operations/steps/forget-failovers";
import { type FailureParts, forgetFailures } from "@/server/operations/steps/forget-failures";
import {
  requireFreeNames,
  requireGroup,
  requireMember,
  type StateParts,
  validateResource,
} from "@/server/operations/steps/member-steps";
import { waitOffline, waitOnline } from "@/server/operations/steps/wait-resources";

/** resource.create: checked by the resource agent on a node first, then started and watched. */
export async function createResource(
  run: OperationRun,
  request: RequestOf<"resource.create">,
  parts: StateParts & FailureParts,
): Promise<void> {
  const { resource } = request;
  const { definition } = await parts.definitions.load(request.clusterId);
  requireFreeNames(definition, [resource.name]);
  const members = groupsOf(definition).find(({ name }) => name === request.group)?.resources;
  await validateResource(run, parts, request.clusterId, resource, members);
  const { stored, on } = await changeDefinition(
    run,
    parts,
    request.clusterId,
    revisionReason("revised.resource-created", { name: resource.name }),
    (before) => {
      const { kind, resources } = requireGroup(before, request.group);
      if (kind !== "group") throw notAGroup(request.group);
      const members = resources.map(({ name }) => name);
      requireNone(problemsOf((report) => checkResource(resource, members, report)));
      return withMember(before, request.group, resource);
    },
  );
  const group = requireGroup(stored.definition, request.group);
  const subject = { name: resource.name, stored, stateOf: parts.stateOf };
  await waitOnline(run, on, group.online && resource.online ? [resource.name] : [], subject);
}

/** resource.delete: alone. With what depends on it: the edit `delete-resource`. */
export async function deleteResource(
  run: OperationRun,
  request: RequestOf<"resource.delete">,
  parts: ClusterParts,
): Promise<void> {
  const { definition } = await parts.definitions.load(request.clusterId);
  const dependent = groupsOf(definition)
    .flatMap(({ resources }) => resources)
    .find(({ dependsOn }) => dependsOn.includes(request.resource));
  if (dependent) throw neededBy(request.resource, dependent.name);
  await changeDefinition(
    run,
    parts,
    request.clusterId,
    revisionReason("revised.resource-deleted", { name: request.resource }),
    (before) => {
      requireMember(before, request.resource);
      return withoutResource(before, request.resource);
    },
  );
}

/** resource.bring-online and resource.take-offline. Before a start, the failures are cleaned up. */
export async function setResourceOnline(
  run: OperationRun,
  request: RequestOf<"resource.bring-online" | "resource.take-offline">,
  parts: ClusterParts & FailureParts,
  reason?: ReturnType<typeof revisionReason>,
): Promise<void> {
  const { clusterId, resource: name } = request;
  const online = request.type === "resource.bring-online";
  const groupIn = (definition: Definition) =>
    groupsOf(definition).find(({ resources }) => resources.some((each) => each.name === name));
  const { stored, live, on } = await changeAtOnce(run, parts, {
    clusterId,
    reason: reason ?? revisionReason(online ? "revised.online" : "revised.offline", { name }),
    change(before) {
      requireMember(before, name);
      return withOnline(before, name, online);
    },
    async first(now, through) {
      const group = groupIn(now);
      if (group) requireActing(now, group, name);
      if (!online || !group) return;
      await forgetFailures(run, through, { clusterId, name, resources: [name] }, parts);
      await forgetFailovers(run, through, now, group.name);
    },
  });
  if (!online) return waitOffline(run, on, [name], live);
  const subject = { name, stored, stateOf: parts.stateOf };
  await waitOnline(run, on, groupIn(live)?.online ? [name] : [], subject);
}

/** resource.clean: its failures are forgotten, so that the cluster tries again. */
export async function cleanResource(
  run: OperationRun,
  request: RequestOf<"resource.clean">,
  parts: ClusterParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  const on = await commander(run, parts, stored);
  await run.step(phrase("step.clean", { resource: request.resource }), { node: on.name }, () =>
    run.task(on, "failures.clean", { resource: request.resource, node: request.node }),
  );
}

/** cluster.clean: all failures of all resources are forgotten. */
export async function cleanCluster(
  run: OperationRun,
  request: RequestOf<"cluster.clean">,
  parts: ClusterParts,
): Promise<void> {
  const on = await commander(run, parts, await parts.definitions.load(request.clusterId));
  await run.step(phrase("step.clean-all"), { node: on.name }, () =>
    run.task(on, "failures.clean", { resource: null, node: null }),
  );
}

/** resource.fail: what the cluster makes of it is the policy's, and told at the end. */
export async function failResource(
  run: OperationRun,
  request: RequestOf<"resource.fail">,
  parts: ClusterParts,
): Promise<void> {
  const { resource, node } = request;
  const stored = await parts.definitions.load(request.clusterId);
  const on = await commander(run, parts, stored);
  const { nodes } = await run.step(phrase("step.fail-resource", { resource, node }), { node: on.name }, () =>
    run.wait(on, "resource.fail", { resource, node, seconds: 120 }, 150, {
      leaves: "cancelled.failure",
      subject: resource,
    }),
  );
  const told =
    nodes.length === 0
      ? phrase("step.failed-stopped", { resource })
      : phrase("step.failed-runs", { resource, nodes: nodes.join(", ") });
  await run.step(told, {}, async () => undefined);
}

const notAGroup = (name: string) => problemError({ code: "group.takes-no-members", params: { group: name } });

const neededBy = (resource: string, dependent: string) =>
  problemError({ code: "resource.needed", params: { resource, dependent } });
