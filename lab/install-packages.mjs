/** Plain JavaScript without dependencies, like set-up.mjs. */
import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";

/**
 * Installs the npm packages of the lock file. Returns false if npm fails.
 * @param {string} project
 */
export function installPackages(project) {
  if (!existsSync(join(project, "node_modules")) && installByAddresses(project)) return true;
  return npmInstall(project, "inherit");
}

/**
 * The lock file names no registry, so npm would fetch the list of all versions of each package to find its archive. A
 * temporary copy with the archives' usual addresses saves that. npm still checks their digests. It fails on a registry with another layout.
 * @param {string} project
 */
function installByAddresses(project) {
  const asked = spawnSync("npm", ["config", "get", "registry"], { cwd: project, encoding: "utf8" });
  if (asked.status !== 0) return false;
  const registry = asked.stdout.trim().replace(/\/$/, "");
  const lock = JSON.parse(readFileSync(join(project, "package-lock.json"), "utf8"));
  for (const [path, entry] of Object.entries(lock.packages)) {
    if (!entry.integrity) continue;
    const name = entry.name ?? path.split("node_modules/").at(-1);
    entry.resolved ??= `${registry}/${name}/-/${name.split("/").at(-1)}-${entry.version}.tgz`;
  }
  mkdirSync(join(project, "dist"), { recursive: true });
  const folder = mkdtempSync(join(project, "dist", "installing-"));
  try {
    for (const file of ["package.json", ".npmrc"]) copyFileSync(join(project, file), join(folder, file));
    writeFileSync(join(folder, "package-lock.json"), JSON.stringify(lock));
    if (!npmInstall(folder, "ignore")) return false;
    renameSync(join(folder, "node_modules"), join(project, "node_modules"));
    return true;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * @param {string} folder
 * @param {"inherit" | "ignore"} errors
 */
function npmInstall(folder, errors) {
  // Not `npm ci`: it refuses a lock file that lacks optional packages of platforms the registry at hand did not have.
  const { status } = spawnSync(
    "npm",
    ["install", "--no-save", "--prefer-offline", "--no-audit", "--no-fund"],
    {
      cwd: folder,
      // The program that set-up.mjs starts builds by itself, so the package's own build would be a second one.
      env: { ...process.env, UNDERSTUDY_SET_UP: "1" },
      stdio: ["ignore", "inherit", errors],
    },
  );
  return status === 0;
}
