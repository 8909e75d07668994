import { fenceDevicesOf, type GroupObject, groupsOf, resourceIds } from "@/compiler/editing/cluster-objects";
import { refusalOf } from "@/protocol/agent-refusal";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition, ResourceDefinition } from "@/protocol/definition";
import { hostedResource } from "@/protocol/hosting-of";
import { phrase, problemError } from "@/protocol/phrase";
import { asPhrase, ProblemError } from "@/protocol/problem";
import { usualTypeOf } from "@/protocol/resource-claims";
import { MASK } from "@/protocol/secret-name";
import { secretsOfParameter } from "@/protocol/secrets-inside";
import { isUnmountedData, mountPointsOf } from "@/protocol/unmounted-data";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** What the check of a resource needs. */
export type StateParts = ClusterParts & { stateOf(clusterId: string): ClusterState | null };

/**
 * Runs the resource agent's validate-all on every reachable node. A refusal on the commanding node ends the operation; on
 * another node it is a warning that the node cannot take over the resource. Agents without validate-all are accepted.
 * `members`: of its group, whose disks may hold its files. By default those of its current group.
 */
export async function validateResource(
  run: OperationRun,
  parts: StateParts,
  clusterId: string,
  resource: Pick<ResourceDefinition, "name" | "type" | "parameters">,
  members?: readonly Pick<ResourceDefinition, "type" | "parameters">[],
): Promise<void> {
  const stored = await parts.definitions.load(clusterId);
  const ownGroup = groupsOf(stored.definition).find(({ resources }) =>
    resources.some(({ name }) => name === resource.name),
  );
  const mountPoints = mountPointsOf(members ?? ownGroup?.resources ?? []);
  const on = await commander(run, parts, stored);
  const { type, parameters } = hostedResource(fenceDevicesOf(stored.definition), resource);
  const validated = async (node: Participant, seconds = 60) => {
    const result = await run.task(node, "resource.validate", { type, parameters }, seconds);
    const valid = result.valid || isUnmountedData(result.output, mountPoints);
    return { ...result, valid, output: withoutPasswords(result.output, parameters) };
  };
  const others = participantsOf(stored.definition).filter(
    (node) => node.name !== on.name && run.isConnected(node),
  );
  // In parallel. A node whose agent does not answer is no reason to refuse the resource.
  const asked = Promise.all(others.map((node) => validated(node, 20).catch(() => null)));
  const titleFor = (node: string) => phrase("step.validate-resource", { resource: resource.name, node });
  await run.step(titleFor(on.name), { node: on.name }, async () => {
    const result = await validated(on);
    if (!result.valid && result.supported) throw invalidResource(resource, on.name, result.output);
    if (result.running) requireOwnProcess(parts.stateOf(clusterId), resource, on.name);
  });
  const told = await asked;
  for (const [i, { name: node }] of others.entries()) {
    const result = told[i];
    if (result?.running) requireOwnProcess(parts.stateOf(clusterId), resource, node);
    if (!result || result.valid || !result.supported) continue;
    const { problem } = invalidResource(resource, node, result.output);
    await run.check(titleFor(node), { node }, async () => ({
      state: "warning",
      finding: asPhrase(problem),
    }));
  }
}

/**
 * Refuses a resource whose configuration names the PID file of another one, such as a second web server: Pacemaker would take
 * the other process for this resource, and stop it.
 */
function requireOwnProcess(
  state: ClusterState | null,
  { name, type }: Pick<ResourceDefinition, "name" | "type">,
  node: string,
): void {
  const other = Object.values(state?.resources ?? {}).find(
    (each) => each.name !== name && usualTypeOf(each.type) === usualTypeOf(type) && each.nodes.includes(node),
  );
  if (!other || state?.resources[name]?.nodes.includes(node)) return;
  const group = other.group ?? other.name;
  throw problemError({
    code: "resource.process-of-other",
    params: { resource: name, group, node },
    detail: { node },
  });
}

export function requireGroup(definition: Definition, name: string): GroupObject {
  const group = groupsOf(definition).find((candidate) => candidate.name === name);
  if (group) return group;
  throw problemError({ code: "group.unknown", params: { group: name, cluster: definition.name } });
}

/** @throws ProblemError `resource.unknown` */
export function requireMember(definition: Definition, resource: string): void {
  if (groupsOf(definition).some(({ resources }) => resources.some(({ name }) => name === resource))) return;
  throw problemError({ code: "resource.unknown", params: { resource } });
}

/** Requires a node that accepts groups. */
export function requireNode(definition: Definition, name: string): void {
  const node = definition.nodes.find((candidate) => candidate.name === name);
  if (node?.paused) throw nodePaused(name);
  if (node) return;
  throw problemError({ code: "node.unknown", params: { node: name, cluster: definition.name } });
}

/** Names of groups, resources and fence devices share the CIB's ids. */
export function requireFreeNames(definition: Definition, names: string[]): void {
  const taken = new Set(resourceIds(definition));
  const name = names.find((candidate) => taken.has(candidate));
  if (!name) return;
  throw problemError({ code: "name.taken", params: { name, cluster: definition.name } });
}

/** An agent may quote what it rejects, and viewers read the operation. */
const withoutPasswords = (output: string, parameters: Record<string, string>) =>
  Object.entries(parameters)
    .flatMap(([name, value]) => (value === "" ? [] : secretsOfParameter(name, value)))
    .reduce((text, value) => text.replaceAll(value, MASK), output);

const invalidResource = (
  { name, type }: Pick<ResourceDefinition, "name" | "type">,
  node: string,
  output: string,
) =>
  new ProblemError({
    ...(refusalOf(type, node, output) ?? {
      code: "resource.invalid",
      message: `The resource agent on ${node} rejected the parameters of ${name}. Nothing was changed. The details show its message.`,
      params: { resource: name, node },
    }),
    detail: { node, text: output },
  });

const nodePaused = (node: string) => problemError({ code: "node.paused", params: { node } });
