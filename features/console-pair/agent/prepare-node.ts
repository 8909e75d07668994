import { readFile } from "node:fs/promises";
import { readVersions } from "@/agent/host/packages";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import type { TaskResult } from "@/protocol/agent-task";
import { parseEnvironmentFile } from "@/protocol/environment-file";
import { problemError } from "@/protocol/phrase";

const SETTINGS = "/etc/understudy/console.env";
/** With these, the data would not be on the cluster's disk. */
const OTHER_PLACES = ["DATABASE_URL", "UNDERSTUDY_DATA"];

export const prepareNode: Executor<"console.prepare"> = async ({ version, address }) => {
  const installed = (await readVersions(["understudy"])).understudy;
  // An RPM's version ends with its release.
  if (installed !== version && installed?.replace(/-\d+$/, "") !== version)
    throw problemError({ code: "console-pair.other-version", params: { version } });
  const before = await readFile(SETTINGS, "utf8");
  const { text, ...ports } = settingsAt(address, before);
  if (text !== before) await writeAtomically(SETTINGS, text, 0o600);
  return ports;
};

/**
 * The settings of a console at the group's address. Without this address, join lines would name the node's own.
 * @throws ProblemError if a setting contradicts
 */
export function settingsAt(address: string, text: string): TaskResult<"console.prepare"> & { text: string } {
  const values = parseEnvironmentFile(text);
  const setting = OTHER_PLACES.find((name) => values.get(name));
  if (setting) throw problemError({ code: "console-pair.other-place", params: { setting, file: SETTINGS } });
  const addresses = values.get("UNDERSTUDY_ADDRESS");
  if (addresses && !addresses.split(/[\s,]+/).includes(address))
    throw problemError({ code: "console-pair.other-address", params: { address, file: SETTINGS } });
  return {
    text: addresses ? text : `${text.trimEnd()}\n\nUNDERSTUDY_ADDRESS=${address}\n`,
    browserPort: Number(values.get("UNDERSTUDY_PORT") || 3000),
    agentPort: Number(values.get("UNDERSTUDY_AGENT_PORT") || 3443),
  };
}
