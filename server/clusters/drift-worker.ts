import { parentPort, workerData } from "node:worker_threads";
import { type Compared, compareHere } from "@/server/clusters/compare-cib";

/** The thread that compares one large CIB with its definition, and ends (compare-cib.ts). */
parentPort?.postMessage(compareHere(workerData as Compared));
