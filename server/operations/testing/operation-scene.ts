import { compile } from "@/compiler/compile";
import { withWitness } from "@/compiler/editing/edit-witness";
import type { TaskInput, TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { ProblemError } from "@/protocol/problem";
import type { AgentHub, RunTaskOptions } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";
import type { Resumption } from "@/server/operations/engine/run-record";

type RunTask = (serverId: string, type: TaskType, input: never, options: RunTaskOptions) => unknown;
export type Answers = { [T in TaskType]?: (serverId: string, input: TaskInput<T>) => unknown };

export const WITNESS = "6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0077";
export const witnessed = withWitness(sampleDefinition, { serverId: WITNESS, address: "203.0.113.7" });
export const alpha = { name: "alpha", serverId: ALPHA };

export const nameOf = (id: string, { nodes } = sampleDefinition) =>
  nodes.find(({ serverId }) => serverId === id)?.name ?? "witness";
export const cibOf = (definition: Definition) => `<cib>${compile(definition, "masked").configuration}</cib>`;
export const confOf = (definition: Definition) => compile(definition, "masked").corosyncConf;

/** What an agent throws. */
export const failure = (code: string, message = code) => new ProblemError({ code, message });
/** For `rejects.toMatchObject`. */
export const refusal = (code: string, more: object = {}) => ({ problem: { code, ...more } });

/** The answer to `cluster.read-links` on a node of the sample. */
export function linksOf(server: string, connected = true) {
  const others = sampleDefinition.nodes.filter(({ serverId }) => serverId !== server);
  const peers = others.map(({ nodeId }) => ({ nodeId, connected, active: true }));
  return { links: [0, 1].map((link) => ({ link, localAddress: "", peers })) };
}

/** Agents with these answers. Other tasks succeed with an empty result. */
export const answering =
  (answers: Answers): RunTask =>
  async (serverId, type, input) =>
    answers[type]?.(serverId, input) ?? {};

/** An operation whose tasks go to `runTask`. All agents are connected, unless `hub` says otherwise. */
export function runWith(runTask = answering({}), hub: Partial<AgentHub> = {}, resumption?: Resumption) {
  const { isConnected = () => true } = hub;
  const whole = { isConnected, isReachable: isConnected, runTask, ...hub } as AgentHub;
  return new OperationRun(ALPHA, "root", whole, () => {}, resumption);
}

export const storedOf = (definition: Definition): StoredDefinition => ({
  clusterId: ALPHA,
  revision: 4,
  definition,
  secrets: {},
  creationOperationId: null,
});

/** The console around a cluster whose nodes are up and which alpha commands. `more.definitions` adds to `load`. */
export const partsWith = (
  definition: Definition,
  more: { definitions?: object; [part: string]: unknown } = {},
) =>
  ({
    commandNode: async () => "alpha",
    nodeSettings: [],
    lifecycles: {},
    namesAtWitness: () => [],
    stateOf: () => null,
    nodeState: () => "up",
    participant: (serverId: string) => ({ name: nameOf(serverId, definition), serverId }),
    recordDeparture: async () => {},
    ...more,
    definitions: { load: async () => storedOf(definition), ...more.definitions },
  }) as unknown as ExecutorParts;
