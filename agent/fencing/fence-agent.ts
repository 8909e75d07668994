import { parseAgentMetadata } from "@/agent/pacemaker/agent-metadata";
import { runCommand } from "@/agent/run-command";
import type { AgentMetadata } from "@/protocol/agent-metadata";
import { isExternalFenceType } from "@/protocol/names";
import { ProblemError } from "@/protocol/problem";

export const FENCE_AGENTS_FOLDER = "/usr/sbin";

/** One plug of a fence device. `parameters` include its secrets. */
export interface FencePlug {
  type: string;
  parameters: Record<string, string>;
  plug: string;
}

/** The exit codes of the action `status`. */
export const powerOfExitCode = new Map<number | null, "on" | "off">([
  [0, "on"],
  [2, "off"],
]);

/** Runs a fence agent without Pacemaker. Its output may contain secrets. @throws ProblemError `input.invalid` | `command.*` */
export function runFenceAgent(
  { type, parameters, plug }: FencePlug,
  action: "status" | "on",
  timeoutMs: number,
): ReturnType<typeof runCommand> {
  // Older agents know the plug as port; each ignores the other's name.
  const lines = Object.entries({ ...parameters, plug, port: plug, action }).map(([name, value]) => {
    if (/[\n\r\0]/.test(value)) {
      throw new ProblemError({
        code: "input.invalid",
        message: `The value of ${name} has a line break, which fence agents cannot take.`,
        params: { name },
      });
    }
    return `${name}=${value}\n`;
  });
  return runCommand(`${FENCE_AGENTS_FOLDER}/${type}`, [], {
    input: lines.join(""),
    accept: "any",
    timeoutMs,
  });
}

export async function readFenceMetadata(type: string): Promise<AgentMetadata> {
  const { stdout } = isExternalFenceType(type)
    ? await runCommand("stonith_admin", ["--metadata", "--agent", type])
    : await runCommand(`${FENCE_AGENTS_FOLDER}/${type}`, [], { input: "action=metadata\n" });
  return parseAgentMetadata(type, stdout);
}
