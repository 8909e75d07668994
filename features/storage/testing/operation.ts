import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";
import { ALPHA } from "@/server/clusters/sample-reports";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";
import type { Resumption } from "@/server/operations/engine/run-record";

/** The fields that every request about a cluster has. */
export const ids = { id: ALPHA, clusterId: ALPHA };

const nameOf = (serverId: string) => (serverId === ALPHA ? "alpha" : "beta");

/** An operation on the sample cluster, whose agents give these answers. `away`: a node whose agent is not connected. */
export function runWith(
  answer: (node: string, type: TaskType, input: never) => unknown,
  { away, resumption }: { away?: string; resumption?: Resumption } = {},
): OperationRun {
  const hub = {
    isConnected: (serverId: string) => nameOf(serverId) !== away,
    runTask: async (serverId: string, type: TaskType, input: never) => answer(nameOf(serverId), type, input),
  };
  return new OperationRun(ALPHA, "root", hub as never, () => {}, resumption);
}

export function noTask(): never {
  throw new Error("No task may run.");
}

export const partsWith = (definition: Definition, more: object = {}) =>
  ({
    definitions: { load: async () => ({ definition }) },
    hostnameOf: nameOf,
    participant: (serverId: string) => ({ name: nameOf(serverId), serverId }),
    ...more,
  }) as unknown as ExecutorParts;

/** null: the work succeeded. */
export const problemOf = (work: Promise<unknown>) => work.then(() => null, toProblem);
