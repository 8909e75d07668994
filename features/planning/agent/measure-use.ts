import { readFile } from "node:fs/promises";
import { cpus } from "node:os";
import { readParsedCib } from "@/agent/pacemaker/live";
import { resourceNamed } from "@/agent/process-watch/watched-resources";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { parsePorts } from "@/features/planning/agent/listening-ports";
import { kibOf, processesOf, readProcesses } from "@/features/planning/agent/processes";
import type { GroupUse } from "@/features/planning/protocol-standby";

/** Counters older than this would hide the current load in their average. */
const LONGEST_INTERVAL_MS = 300_000;

let previous = { time: 0, ticks: new Map<string, number>() };

export const measureUse: Executor<"use.measure"> = async (input) => {
  const cib = await readParsedCib();
  const sockets = parsePorts((await runCommand("ss", ["-Hlntup"])).stdout);
  const all = await readProcesses();
  const cores = cpus();
  const percentOf = nextInterval();
  const groups: GroupUse[] = [];
  for (const { name, resources } of input.groups) {
    const members = resources.flatMap((each) => resourceNamed(cib, each) ?? []);
    const own = [...new Set((await Promise.all(members.map((member) => processesOf(member, all)))).flat())];
    if (own.length === 0) continue;
    groups.push({
      name,
      // Shared memory counts once, although each process reports it.
      memoryMib: Math.ceil(
        (sum(own.map((each) => each.privateKib)) + Math.max(...own.map((each) => each.sharedKib))) / 1024,
      ),
      cpuPercent: percentOf(`group ${name}`, sum(own.map(({ ticks }) => ticks))),
      ports: sockets.filter(({ pids }) => own.some(({ pid }) => pids.includes(pid))).map(({ port }) => port),
    });
  }
  const memory = await readFile("/proc/meminfo", "utf8");
  const mibOf = (name: string) => Math.round(kibOf(memory, name) / 1024);
  return {
    groups,
    memoryMib: mibOf("MemTotal") - mibOf("MemAvailable"),
    cpuPercent: percentOf(
      "node",
      sum(cores.map(({ times }) => times.user + times.nice + times.sys + times.irq)) / 10,
    ),
    total: { memoryMib: mibOf("MemTotal"), cpuPercent: cores.length * 100 },
    ports: sockets
      .map(({ port }) => port)
      .filter((port) => !groups.some(({ ports }) => ports.includes(port))),
  };
};

/** Returns a function that turns a counter into its rate since the previous interval; null: it is new, or was reset. */
function nextInterval(): (counter: string, ticks: number) => number | null {
  const [before, now] = [previous, { time: performance.now(), ticks: new Map<string, number>() }];
  previous = now;
  const ms = now.time - before.time;
  return (counter, ticks) => {
    now.ticks.set(counter, ticks);
    const used = ticks - (before.ticks.get(counter) ?? Number.NaN);
    return used >= 0 && ms < LONGEST_INTERVAL_MS ? Math.round((used * 1000) / ms) : null;
  };
}

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);
