import { type ChildProcess, type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { paths } from "@/agent/paths";
import { withoutSecretsOf } from "@/agent/secrets-in-input";
import { ProblemError } from "@/protocol/problem";

const OUTPUT_MAX = 8 * 1024 * 1024;
const STDERR_KEPT = 4000;

/** The whole environment of every command: nothing of the agent's own leaks in, and answers are not localised. */
export const commandEnvironment = {
  PATH: `${paths.interpreters}:/usr/sbin:/usr/bin:/sbin:/bin`,
  LC_ALL: "C.UTF-8",
  HOME: "/root",
} as const;

export interface CommandOptions {
  /** Milliseconds until it is killed; default 10 s, 0: never. */
  timeoutMs?: number;
  /** For its stdin; the only way, with `environment`, for secrets to reach it. */
  input?: string;
  environment?: Record<string, string>;
  /** Exit codes that are answers, not failures; "any": all of them. Default [0]. */
  accept?: readonly number[] | "any";
  signal?: AbortSignal;
}

export interface CommandOutput {
  stdout: string;
  stderr: string;
  exitCode: number;
}

/**
 * Runs a foreign program: no shell, cleared environment, deadline, output capped at 8 MiB.
 * @throws ProblemError `command.missing` | `command.timeout` | `command.failed`, with command, exit code and stderr, from
 * which secrets of its input are taken out
 */
export function runCommand(
  program: string,
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandOutput> {
  const timeoutMs = options.timeoutMs ?? 10_000;
  const accept = options.accept ?? [0];
  const command = [program, ...args].join(" ");
  return new Promise((resolve, reject) => {
    const fail = (code: string, message: string, exitCode: number | null, stderr: string) =>
      reject(
        new ProblemError({
          code,
          message,
          params: { program },
          detail: { command: { command, exitCode, stderr: stderr.trim().slice(-STDERR_KEPT) } },
        }),
      );
    const child = execFile(
      program,
      [...args],
      {
        env: { ...commandEnvironment, ...options.environment } as unknown as NodeJS.ProcessEnv,
        cwd: "/",
        killSignal: "SIGKILL",
        maxBuffer: OUTPUT_MAX,
        encoding: "utf8",
        ...(options.signal ? { signal: options.signal } : {}),
      },
      (error, stdout, stderr) => {
        if (!error) return resolve({ stdout, stderr, exitCode: 0 });
        const code: unknown = error.code;
        if (code === "ENOENT") {
          return fail("command.missing", `The program ${program} is not installed on this server.`, null, "");
        }
        if (typeof code === "number") {
          if (accept === "any" || accept.includes(code)) return resolve({ stdout, stderr, exitCode: code });
          const [told, shown] = [stderr, stdout].map((text) => withoutSecretsOf(options.input ?? "", text));
          const said = lastLine(told ?? "") || lastLine(shown ?? "");
          return fail(
            "command.failed",
            `${program} failed with exit code ${code}${said ? `: ${said}` : ""}. The details show the whole command.`,
            code,
            told || shown || "",
          );
        }
        if (error.killed) {
          return fail(
            "command.timeout",
            `${program} did not end within ${Math.round(timeoutMs / 1000)} s and was stopped. The server may be overloaded, or what it asks may hang.`,
            null,
            stderr,
          );
        }
        fail("command.failed", `${program} could not be run: ${error.message}`, null, stderr);
      },
    );
    killAfter(child, timeoutMs);
    child.stdin?.on("error", () => undefined); // it ended without reading
    child.stdin?.end(options.input ?? "");
  });
}

/**
 * A deadline for `execFile`; 0: none. Its own `timeout` drops unread output, and still reports success if the program has
 * just ended. On an overloaded server, the caller would take an empty answer for the real one.
 */
function killAfter(child: ChildProcess, ms: number): void {
  if (ms === 0) return;
  // A descendant may hold the pipes open. A whole turn of the event loop first reads what is in them.
  const closePipes = () =>
    setImmediate(() =>
      setImmediate(() => {
        child.stdout?.destroy();
        child.stderr?.destroy();
      }),
    );
  const deadline = setTimeout(() => {
    if (child.kill("SIGKILL")) child.once("exit", closePipes);
    else closePipes();
  }, ms);
  for (const end of ["close", "error"]) child.once(end, () => clearTimeout(deadline));
}

/** For output that grows with the data, or a dialogue. Like `runCommand`, but the caller reads the pipes and awaits the end. */
export const startCommand = (
  program: string,
  args: readonly string[],
  { environment, signal }: Pick<CommandOptions, "environment" | "signal"> = {},
): ChildProcessWithoutNullStreams =>
  spawn(program, args, {
    env: { ...commandEnvironment, ...environment } as unknown as NodeJS.ProcessEnv,
    cwd: "/",
    signal,
  });

const lastLine = (text: string) => text.trim().split("\n").at(-1)?.trim() ?? "";
