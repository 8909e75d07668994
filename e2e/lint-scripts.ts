import { spawnSync } from "node:child_process";
import { scriptFiles } from "@/e2e/script-files";

// `npm run check:scripts`: ShellCheck over all shell scripts, and Perl's compiler warnings over all Perl programs.

function findingsOf(program: string, args: string[]): string[] {
  const { error, status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (error) return [`${error.message}. Install the package ${program}; npm test does that too.`];
  const lines = `${stdout}${stderr}`
    .split("\n")
    .filter((line) => line !== "" && !line.endsWith(" syntax OK"));
  return status === 0 ? lines : [...lines, `${program} failed.`];
}

const shell = scriptFiles(".sh", /^#!\S*\/(ba)?sh\b/);
const perl = scriptFiles(".pl", /^#!.*perl/);
const findings = [
  // SC2016: a script passed to another shell has variables in single quotes.
  ...findingsOf("shellcheck", ["--format=gcc", "--exclude=SC2016", ...shell]),
  ...perl.flatMap((file) => findingsOf("perl", ["-Mstrict", "-wc", file])),
];
console.log([...findings, `Checked ${shell.length} shell and ${perl.length} Perl files.`].join("\n"));
process.exitCode = findings.length === 0 ? 0 : 1;
