import { type CommandOptions, type CommandOutput, runCommand } from "@/agent/run-command";
import { ProblemError, toProblem } from "@/protocol/problem";

const masked = (text: string) => text.replace(/(shared-secret[= \t]+)("[^"\n]*"|\S+)/g, "$1•••");

/** When drbdadm fails, it quotes the drbdsetup command that it ran, with the peers' secret. */
export async function drbdadm(args: readonly string[], options?: CommandOptions): Promise<CommandOutput> {
  try {
    return await runCommand("drbdadm", args, options);
  } catch (thrown) {
    const { message, detail, ...problem } = toProblem(thrown);
    if (!detail.command) throw thrown;
    const command = { ...detail.command, stderr: masked(detail.command.stderr) };
    throw new ProblemError({ ...problem, message: masked(message), detail: { ...detail, command } });
  }
}
