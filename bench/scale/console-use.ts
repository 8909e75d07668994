import { readFile } from "node:fs/promises";
import type { ConsoleProcess } from "@/lab/stand/console-process";

const read = (pid: number | string | null, file: string) =>
  readFile(`/proc/${pid}/${file}`, "utf8").catch(() => "");

/** Of a process and its ended children. proc(5) counts in ticks of 10 ms. */
async function processorMs(pid: number | string | null): Promise<number> {
  const ticks = (await read(pid, "stat")).split(") ")[1]?.split(" ").slice(11, 15) ?? [];
  return ticks.reduce((sum, each) => sum + Number(each) * 10, 0);
}

/** Time in which the host of this virtual machine withheld its processors, all of them together. */
export async function stolenMs(): Promise<number> {
  const [all = ""] = (await readFile("/proc/stat", "utf8")).split("\n");
  return Number(all.split(/ +/)[8]) * 10;
}

/** Processor time that the console and its embedded database have used, and the console's peak memory. */
export async function usedBy(
  server: ConsoleProcess,
): Promise<{ consoleMs: number; databaseMs: number; peakMB: number }> {
  const postgres = await server.databaseProcess();
  const workers = (await read(postgres, `task/${postgres}/children`)).match(/\d+/g) ?? [];
  const times = await Promise.all([postgres, ...workers].map(processorMs));
  return {
    consoleMs: await processorMs(server.pid),
    databaseMs: times.reduce((sum, each) => sum + each),
    peakMB: Math.round(Number(/VmHWM:\s*(\d+)/.exec(await read(server.pid, "status"))?.[1]) / 1024),
  };
}
