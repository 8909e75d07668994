import { withoutHistories } from "@/agent/pacemaker/without-histories";
import { runCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";

/**
 * What a refusing `crm_verify --verbose` only warns of; null when it found errors, or said neither. Its exit code is the
 * same for both, and Pacemaker 3 warns of what 2.1 took silently (the roles Master and Slave).
 */
export function warningsIn(said: string): string[] | null {
  if (!/Warnings found during check|\(with warnings\)/.test(said)) return null;
  const lines = said.split("\n").map((line) => line.trim());
  return lines.filter((line) => /\bwarning:/.test(line)).sort();
}

/**
 * Pacemaker's own check of a whole CIB. Warnings that `before` already causes are let through, or an older configuration
 * could never be changed. Both must have the same status, because a node that waits to be fenced also causes warnings.
 * @throws ProblemError `cib.invalid` with its words
 */
export async function verifyCib(xml: string, before: string): Promise<void> {
  const found = await check(xml);
  if (found === null) return;
  const warnings = warningsIn(found.problem.detail.command?.stderr ?? "");
  if (warnings !== null) {
    const earlier = await check(before);
    const known = earlier && warningsIn(earlier.problem.detail.command?.stderr ?? "");
    if (known && warnings.every((warning) => known.includes(warning))) return;
  }
  const { command, text } = found.problem.detail;
  throw problemError({ code: "cib.invalid", detail: { command, text } });
}

/** The refusal with Pacemaker's words, or null. What is no refusal (a timeout, no such program) is thrown on. */
async function check(xml: string): Promise<ProblemError | null> {
  try {
    await runCommand("crm_verify", ["--verbose", "--verbose", "--xml-pipe"], {
      input: withoutHistories(xml),
    });
    return null;
  } catch (thrown) {
    if (thrown instanceof ProblemError && thrown.problem.code === "command.failed") return thrown;
    throw thrown;
  }
}
