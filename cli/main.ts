#!/usr/bin/env node
import { run } from "@/cli/run";

// A reader such as `head` may close the pipe early.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE") throw error;
});

const output = {
  out: (text: string) => void process.stdout.write(`${text}\n`),
  err: (text: string) => void process.stderr.write(`${text}\n`),
};
// One file without a package around it, that scripts can copy: so in the older module format, which has no await here.
void run(process.argv.slice(2), process.env, output).then((exit) => {
  process.exitCode = exit;
});
