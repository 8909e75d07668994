import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";
import { ALPHA } from "@/server/clusters/sample-reports";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import type { Resumption } from "@/server/operations/engine/run-record";
import * as scene from "@/server/operations/testing/operation-scene";

const { nameOf } = scene;

/** The fields that every request about a cluster has. */
export const ids = { id: ALPHA, clusterId: ALPHA };

/** An operation on the sample cluster, whose agents give these answers. `away`: a node whose agent is not connected. */
export function runWith(
  answer: (node: string, type: TaskType, input: never) => unknown,
  { away, resumption }: { away?: string; resumption?: Resumption } = {},
): OperationRun {
  const runTask = async (serverId: string, type: TaskType, input: never) =>
    answer(nameOf(serverId), type, input);
  return scene.runWith(runTask, { isConnected: (serverId) => nameOf(serverId) !== away }, resumption);
}

export function noTask(): never {
  throw new Error("No task may run.");
}

export const partsWith = (definition: Definition, more: object = {}) =>
  scene.partsWith(definition, { hostnameOf: nameOf, ...more });

/** null: the work succeeded. */
export const problemOf = (work: Promise<unknown>) => work.then(() => null, toProblem);
