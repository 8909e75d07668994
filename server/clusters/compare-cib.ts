import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { Mutex } from "@/common/mutex";
import { driftOf } from "@/compiler/live-configuration";
import type { ConfigurationChange } from "@/protocol/configuration-change";
import type { Definition, Secrets } from "@/protocol/definition";
import { type Problem, ProblemError } from "@/protocol/problem";

/** So many differences are shown; the count tells of the rest. */
export const SHOWN_MAX = 200;
/** A smaller CIB is compared in less time than a thread needs to start. */
const LARGE_CIB_CHARACTERS = 100_000;

export interface Compared {
  definition: Definition;
  secrets: Secrets;
  xml: string;
}

interface Differences {
  count: number;
  /** The first {@link SHOWN_MAX}. */
  changes: ConfigurationChange[];
}

export type WorkerAnswer = { differences: Differences } | { problem: Problem };

export function compareHere({ definition, secrets, xml }: Compared): Differences {
  const changes = driftOf(definition, secrets, xml);
  return { count: changes.length, changes: changes.slice(0, SHOWN_MAX) };
}

/**
 * Compares large CIBs in a thread, so that other clusters do not wait. One thread runs at a time, which bounds the memory.
 * @param worker the built drift-worker.ts; null: everything is compared in this thread
 */
export function cibComparer(worker: URL | null): (compared: Compared) => Promise<Differences> {
  const workers = new Mutex();
  return async (compared) => {
    if (!worker || compared.xml.length < LARGE_CIB_CHARACTERS) return compareHere(compared);
    const answered = workers.run(() => once(new Worker(worker, { workerData: compared }), "message"));
    const [answer] = (await answered) as [WorkerAnswer];
    if ("problem" in answer) throw new ProblemError(answer.problem);
    return answer.differences;
  };
}
