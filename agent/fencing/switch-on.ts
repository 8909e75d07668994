import {
  type FencePlug,
  powerOfExitCode,
  readFenceMetadata,
  runFenceAgent,
} from "@/agent/fencing/fence-agent";
import { isOptionOn } from "@/agent/fencing/fencing-options";
import { powerPlugsOf } from "@/agent/fencing/power-plugs";
import { readParsedCib } from "@/agent/pacemaker/live";

const ANSWER_MS = 60_000;

/**
 * Switches on each plug of a node that is off, and returns whether there was one. `stonith_admin --unfence` is not used: it
 * cannot ask for the power state first, and would also give a node that was cut off from its disks access again.
 * @throws Error if nothing was switched and a device failed
 */
export async function switchOn(node: string): Promise<boolean> {
  const cib = await readParsedCib();
  if (!isOptionOn(cib, "understudy-finish-reboot")) return false;
  const results = await Promise.allSettled(powerPlugsOf(cib, node).map(switchPlugOn));
  if (results.some((result) => result.status === "fulfilled" && result.value)) return true;
  for (const result of results) if (result.status === "rejected") throw result.reason;
  return false;
}

async function switchPlugOn(plug: FencePlug): Promise<boolean> {
  // Agents that block a port or a disk have no action "reboot".
  const { actions } = await readFenceMetadata(plug.type);
  if (!actions.some(({ name }) => name === "reboot")) return false;
  const power = powerOfExitCode.get(await exitCodeOf(plug, "status"));
  if (power === "on") return false;
  if (power === "off" && (await exitCodeOf(plug, "on")) === 0) return true;
  throw new Error(`${plug.type} failed for plug ${plug.plug}`);
}

/** null: timeout. The agent's output is dropped, because it may contain the password. */
const exitCodeOf = (plug: FencePlug, action: "status" | "on"): Promise<number | null> =>
  runFenceAgent(plug, action, ANSWER_MS).then(
    ({ exitCode }) => exitCode,
    () => null,
  );
