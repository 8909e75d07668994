import type { LabHost } from "@/lab/lab";

/** Control groups of a node. The agent's includes the programs that it starts. */
const groups = {
  agent: "system.slice/understudy-agent.service",
  corosync: "system.slice/corosync.service",
  pacemaker: "system.slice/pacemaker.service",
  systemd: "init.scope",
} as const;
const directory = "/sys/fs/cgroup";

/** Name → processor time used so far, µs. */
export type Used = ReadonlyMap<string, number>;

/** Processor time of each group that exists on the host. */
export async function usedByGroups(host: LabHost): Promise<Used> {
  const files = Object.values(groups).map((group) => `${directory}/${group}/cpu.stat`);
  // Exit code 2: one of the files is missing, because its unit is stopped.
  const { stdout } = await host.exec(["grep", "--no-messages", "--with-filename", "^usage_usec", ...files]);
  const names = Object.keys(groups) as (keyof typeof groups)[];
  return new Map(
    names.flatMap((name): [string, number][] => {
      const used = new RegExp(`/${groups[name]}/cpu.stat:usage_usec (\\d+)`).exec(stdout)?.[1];
      return used === undefined ? [] : [[name, Number(used)]];
    }),
  );
}

/** proc(5): processor times are counted in ticks of 10 ms. */
const TICK_US = 10_000;

/** Processor time of the agent's long-running processes, and of the programs that it started and that have ended. */
export async function usedByAgentProcesses(host: LabHost): Promise<Used> {
  const pids = (await host.run(["cat", `${directory}/${groups.agent}/cgroup.procs`])).trim().split("\n");
  // Some may have ended meanwhile.
  const { stdout } = await host.exec(["cat", ...pids.map((pid) => `/proc/${pid}/stat`)]);
  const used = new Map<string, number>();
  for (const [, name = "", rest = ""] of stdout.matchAll(/^\d+ \((.*)\) (.*)$/gm)) {
    const [user, system, endedUser, endedSystem] = rest.split(" ").slice(11, 15).map(Number);
    used.set(name, ((user ?? 0) + (system ?? 0)) * TICK_US);
    if (name === "node") used.set("ended programs", ((endedUser ?? 0) + (endedSystem ?? 0)) * TICK_US);
  }
  return used;
}

/** Percent of one processor that each used between two readings. */
export function sharesOf(before: Used, after: Used, elapsedMs: number): Record<string, number> {
  return Object.fromEntries(
    [...after].flatMap(([name, used]) => {
      const from = before.get(name);
      return from === undefined ? [] : [[name, Number(((used - from) / 10 / elapsedMs).toFixed(2))]];
    }),
  );
}
