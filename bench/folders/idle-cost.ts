import { setTimeout as pause } from "node:timers/promises";
import type { LabHost } from "@/lab/lab";

/** A standby's programs run in SSH's unit, or in a user's slice where there is logind. */
const GROUPS = "system.slice/understudy-folder-* system.slice/ssh.service user.slice";
const MONITOR_EVERY_SECONDS = 30;
const MONITORS = 20;

async function usedSeconds(host: LabHost): Promise<number> {
  const { stdout } = await host.exec([
    "sh",
    "-c",
    `cd /sys/fs/cgroup; for g in ${GROUPS}; do cat $g/cpu.stat; done`,
  ]);
  const used = [...stdout.matchAll(/^usage_usec (\d+)/gm)];
  if (used.length === 0) throw new Error(`${host.name} reports no processor times.`);
  return used.reduce((sum, [, micros]) => sum + Number(micros) / 1e6, 0);
}

/** Percent of a processor that the folder's programs use during the next seconds. */
export async function idlePercent(host: LabHost, seconds: number): Promise<number> {
  const before = await usedSeconds(host);
  await pause(seconds * 1000);
  return (((await usedSeconds(host)) - before) / seconds) * 100;
}

const TIME_MONITORS = `import glob, os, subprocess
folder = glob.glob("/run/understudy-folder-*")[0][-36:]
for _ in range(${MONITORS}):
    subprocess.run(["/usr/lib/ocf/resource.d/understudy/synced-folder", "monitor", folder], check=True)
print(os.times().children_user + os.times().children_system)`;

/** The monitor runs in Pacemaker's unit, so it is timed by itself. */
export const monitorPercent = async (active: LabHost): Promise<number> =>
  (Number(await active.run(["python3", "-c", TIME_MONITORS])) / MONITORS / MONITOR_EVERY_SECONDS) * 100;
