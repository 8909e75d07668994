import { type ChildProcess, spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";

/** Answers whether the program succeeded. */
export type Run = (title: string, program: string, args: string[]) => Promise<boolean>;

const succeeds = (child: ChildProcess): Promise<boolean> =>
  new Promise((resolve) => {
    child.once("error", () => resolve(false));
    child.once("exit", (code) => resolve(code === 0));
  });

export const run: Run = (title, program, args) => {
  console.log(`\n── ${title}`);
  return succeeds(spawn(program, args, { stdio: ["ignore", "inherit", "inherit"] }));
};

/** Runs with the processor time that others leave, and prints its output in one piece at the end. */
export const runWhenIdle: Run = async (title, program, args) => {
  // Linux may share time between sessions first (sched(7), autogroup), so the program needs a low session of its own.
  const child = spawn("nice", ["-n", "19", program, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    detached: true,
  });
  const result = succeeds(child);
  const closed = new Promise((resolve) => child.once("close", resolve));
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => output.push(chunk));
  // Ctrl-C does not reach another session.
  const passOn = (signal: NodeJS.Signals) => {
    if (child.pid) process.kill(-child.pid, signal);
    process.kill(process.pid, signal);
  };
  process.once("SIGINT", passOn).once("SIGTERM", passOn);
  await writeFile(`/proc/${child.pid}/autogroup`, "19").catch(() => undefined);
  await closed;
  process.off("SIGINT", passOn).off("SIGTERM", passOn);
  console.log(`\n── ${title}\n${Buffer.concat(output)}`);
  return result;
};
