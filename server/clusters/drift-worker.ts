import { parentPort, workerData } from "node:worker_threads";
import { toProblem } from "@/protocol/problem";
import { type Compared, compareHere, type WorkerAnswer } from "@/server/clusters/compare-cib";

/** The thread that compares one large CIB with its definition, and ends (compare-cib.ts). */
const answer = (message: WorkerAnswer) => parentPort?.postMessage(message);
try {
  answer({ differences: compareHere(workerData as Compared) });
} catch (thrown) {
  // Each line of the error's stack would contain this whole program, as its data URL.
  answer({ problem: toProblem(thrown) });
}
