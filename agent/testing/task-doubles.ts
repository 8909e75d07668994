import type { TaskContext } from "@/agent/tasks/task-context";
import { ProblemError } from "@/protocol/problem";

export const taskContext = (remainingMs = 60_000): TaskContext => ({
  step() {},
  progress() {},
  changed() {},
  signal: new AbortController().signal,
  cancelTask: () => false,
  remainingMs: () => remainingMs,
});

/** What `runCommand` returns. */
export const printed = (stdout: string, exitCode = 0) => ({ stdout, stderr: "", exitCode });

/** What `runCommand` throws. */
export const commandFailure = (command: string, exitCode: number, stderr: string) =>
  new ProblemError({
    code: "command.failed",
    message: stderr,
    detail: { command: { command, exitCode, stderr } },
  });
