/**
 * First step of `npm test`, `npm run dev` and others on a machine where nothing is installed yet, so plain JavaScript
 * without dependencies: checks Node, installs the npm packages when they are missing or older than the lock
 * file, then hands over to the TypeScript program named as the first argument.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { installPackages } from "./install-packages.mjs";

const project = join(dirname(fileURLToPath(import.meta.url)), "..");
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major < 20 || (major === 20 && minor < 19)) {
  console.error(
    `Understudy needs Node 20.19 or newer; this is ${process.version}. Install a newer Node and run it again.`,
  );
  process.exit(1);
}

const [program, ...args] = process.argv.slice(2);
const installed = join(project, "node_modules", ".package-lock.json");
const stale =
  !existsSync(installed) ||
  statSync(installed).mtimeMs < statSync(join(project, "package-lock.json")).mtimeMs;
if (stale) {
  console.log("npm: installing the project's packages");
  // Arguments may ask for another Debian release, or for tests without hosts.
  if (["lab/demo/demo.ts", "e2e/test-run.ts"].includes(program) && args.length === 0) prepareLab();
  if (!installPackages(project)) {
    console.error(
      "npm install failed (its words are above). Check that the npm registry can be reached and run it again.",
    );
    process.exit(1);
  }
}

const child = spawn(process.execPath, ["--import", "tsx", join(project, program), ...args], {
  cwd: project,
  stdio: "inherit",
});
// Ctrl-C on a terminal also reaches the program directly. Programs take two signals within a second as one.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
// npm starts this in a shell that does not pass signals on. It only ends itself.
const parent = process.ppid;
const watch = setInterval(() => {
  if (process.ppid === parent) return;
  clearInterval(watch);
  child.kill("SIGTERM");
}, 500).unref();
child.on("exit", (code, signal) => process.exit(code ?? (signal === "SIGINT" ? 130 : 1)));

/** Makes the hosts' Debian roots in the background. If it fails, the program makes them itself and reports why. */
function prepareLab() {
  const { version } = JSON.parse(readFileSync(join(project, "package-lock.json"), "utf8")).packages[
    "node_modules/tsx"
  ];
  // Another prefix, because the project's own tsx is not installed yet.
  const prefix = mkdtempSync(join(tmpdir(), "understudy-tsx-"));
  const tsx = [
    "exec",
    "--yes",
    "--prefer-offline",
    `--prefix=${prefix}`,
    `--package=tsx@${version}`,
    "--",
    "tsx",
  ];
  // The demo makes the rest when it is ready.
  const part = program === "lab/demo/demo.ts" ? "cluster" : "all";
  spawn("npm", [...tsx, "lab/prepare-lab.ts", part], { cwd: project, stdio: ["ignore", "inherit", "ignore"] })
    .on("error", () => {})
    .unref();
  process.on("exit", () => rmSync(prefix, { recursive: true, force: true }));
}
