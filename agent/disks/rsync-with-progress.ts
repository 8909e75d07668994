import { once } from "node:events";
import { createInterface } from "node:readline";
import { runCommand, startCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";

const STDERR_KEPT = 4000;
/** A line for every file, unchanged ones too, and a count of the bytes sent. */
const REPORT = ["-ii", "--out-format=%i|%l|%n", "--info=progress2", "--no-human-readable", "--outbuf=L"];

interface Listeners {
  signal?: AbortSignal | undefined;
  /** Bytes of the source that rsync is done with, whether it had to send them or not. */
  progress?(bytes: number): void;
  /** A file that is missing at the destination, or has other content. */
  differs?(file: string): void;
}

/** Runs rsync without a deadline. Its output is not kept, because it grows with the data. */
export async function rsyncWithProgress(
  args: readonly string[],
  { signal, progress, differs }: Listeners,
): Promise<void> {
  // With many unchanged files, the report takes much of the time.
  const child = startCommand("rsync", [...(progress || differs ? REPORT : []), ...args]);
  child.stdin.end();
  let [sent, skipped, stderr] = [0, 0, ""];
  child.stderr.on("data", (text) => {
    stderr = (stderr + text).slice(-STDERR_KEPT);
  });
  createInterface({ input: child.stdout }).on("line", (line) => {
    const [, change = "", bytes = 0, file = ""] = /^([<>ch.]\w)[^|]*\|(\d+)\|(.*)/s.exec(line) ?? [];
    if (/^[<>c]/.test(change)) differs?.(file);
    if (!/^[<>]/.test(change)) skipped += Number(bytes);
    sent = Number(/^ *(\d+) +\d+%/.exec(line)?.[1] ?? sent);
    progress?.(sent + skipped);
  });
  // The option `signal` would not wait for rsync to close its files.
  const stop = () => child.kill();
  if (signal?.aborted) stop();
  signal?.addEventListener("abort", stop);
  const [exitCode] = await once(child, "close").finally(() => signal?.removeEventListener("abort", stop));
  signal?.throwIfAborted();
  if (exitCode !== 0)
    throw problemError({
      code: "command.failed",
      params: { program: "rsync" },
      detail: { command: { command: ["rsync", ...args].join(" "), exitCode, stderr: stderr.trim() } },
    });
}

/** The total that the progress of a folder's copy approaches. */
export async function bytesIn(folder: string, excluded: string, signal: AbortSignal): Promise<number> {
  const args = ["--summarize", "--bytes", "--count-links", `--exclude=${excluded}`, folder];
  return Number.parseInt((await runCommand("du", args, { timeoutMs: 0, signal })).stdout, 10);
}
