import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import type { LiveListener } from "@/bench/idle/live-listener";
import { firstChange, firstReportOf } from "@/bench/idle/logged-change";
import type { LabHost } from "@/lab/lab";
import type { Stand } from "@/lab/stand/stand";

const PACEMAKER_LOG = "/var/log/pacemaker/pacemaker.log";
/** Until the cluster is idle again. In a burst of changes, agents deliberately wait 50 ms between readings. */
const REST_MS = 700;

/** Times in ms since Pacemaker changed its configuration. */
export interface ChangeDelay {
  /** Until the console had a report of it from the same node's agent. */
  reportMs: number;
  /** Until browsers got it. */
  browserMs: number;
}

/**
 * Changes the configuration and measures how soon it is known. The change is a node's maintenance mode, because Pacemaker
 * sends no alert for that. Needs a console that logs at level debug.
 */
export async function changeDelay(stand: Stand, live: LiveListener, host: LabHost): Promise<ChangeDelay> {
  const mark = async (value: "true" | "false", state: "maintenance" | "up") => {
    const size = Number(await host.run(["stat", "--format=%s", PACEMAKER_LOG]));
    const begun = Date.now();
    await host.run(["crm_attribute", "--node", host.name, "--name", "maintenance", "--update", value]);
    const heard = await live.heard(begun, `"state":"${state}"`);
    // The hosts use UTC.
    const change = firstChange(await host.run(["tail", "--bytes", `+${size + 1}`, PACEMAKER_LOG]));
    const reported = await firstReportOf(change, host.name, () => readFile(stand.console.logFile, "utf8"));
    return { reportMs: reported - change.at, browserMs: heard - change.at };
  };
  await pause(REST_MS);
  const delay = await mark("true", "maintenance");
  await mark("false", "up");
  return delay;
}
