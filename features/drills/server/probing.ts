import { Worker } from "node:worker_threads";
import type { DrillProbe } from "@/features/drills/protocol";
import type { Sample } from "@/features/drills/server/measure-samples";
import { ProbeRun, type ProbeStatus } from "@/features/drills/server/probe-run";
import { builtWorker } from "@/server/built-worker";

/** All probes of one drill while it runs; in the order in which they were given. */
export interface Probing {
  status(): ProbeStatus[];
  /** Ends all probes and returns their samples. */
  end(): Promise<Sample[][]>;
}

/** Messages of the worker: its status ten times a second, and all samples at the end. */
export type WorkerMessage = { status: ProbeStatus[] } | { samples: Sample[][] };

/** Answers in a row after which a service counts as reached: half a second. */
export const SERVED = 50;
const worker = builtWorker("drill-probe");

/**
 * Starts the probes in their own thread, so that work of the console does not look like an outage. In development and tests
 * there is no built worker, and they run in this thread.
 */
export function startProbing(probes: readonly DrillProbe[]): Probing {
  return worker ? inWorker(worker, probes) : here(probes);
}

function here(probes: readonly DrillProbe[]): Probing {
  const runs = probes.map((probe) => new ProbeRun(probe));
  return {
    status: () => runs.map((run) => run.status),
    end: () => Promise.all(runs.map((run) => run.end())),
  };
}

function inWorker(worker: URL, probes: readonly DrillProbe[]): Probing {
  const thread = new Worker(worker, { workerData: probes });
  let status: ProbeStatus[] = probes.map(() => ({ speaks: null, inARow: 0 }));
  const samples = new Promise<Sample[][]>((resolve, reject) => {
    thread.on("message", (message: WorkerMessage) => {
      if ("status" in message) status = message.status;
      else resolve(message.samples);
    });
    thread.once("error", reject);
    thread.once("exit", () => reject(new Error("the probes' thread ended by itself")));
  });
  samples.catch(() => undefined); // `end` throws it
  return {
    status: () => status,
    async end() {
      thread.postMessage("end");
      return samples.finally(() => thread.terminate());
    },
  };
}
