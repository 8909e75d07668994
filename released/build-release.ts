import { chmod, mkdir, readFile, rm, symlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { build } from "esbuild";
import { cacheFolder } from "@/lab/debian-root";
import { command, tryCommand } from "@/lab/run-command";
import { stage } from "@/lab/stage";
import type { ConsoleClient } from "@/lab/stand/console-client";

const CLIENT = "dist/console-client.cjs";
const slow = { timeoutMs: 900_000 };

export interface BuiltRelease {
  /** Its console. */
  program: string;
  /** Its own client: today's could reject answers that lack today's fields. */
  Client: typeof ConsoleClient;
}

/**
 * Builds a commit of this repository once, and keeps it in the lab's cache.
 * @throws Error if this clone lacks the commit
 */
export async function buildRelease(commit: string): Promise<BuiltRelease> {
  await mkdir(cacheFolder(), { recursive: true });
  const folder = await stage(`release-${commit}`, [1], console.log, (empty) => buildIn(empty, commit));
  const { ConsoleClient: Client } = createRequire(import.meta.url)(join(folder, CLIENT));
  return { program: join(folder, "dist/server.mjs"), Client };
}

async function requireCommit(commit: string): Promise<void> {
  const { code } = await tryCommand(["git", "cat-file", "-e", `${commit}^{commit}`]);
  if (code !== 0)
    throw new Error(
      `The release ${commit} cannot be built, because this folder's Git history lacks that commit. Use a full clone, or run git fetch --unshallow.`,
    );
}

/** Builds only the agent of a commit, with today's node_modules, in an empty folder. Returns the folder of its packages. */
export async function buildReleasedAgent(folder: string, commit: string): Promise<string> {
  await extractTo(folder, commit);
  await symlink(resolve("node_modules"), join(folder, "node_modules"));
  await command(["env", `--chdir=${folder}`, process.execPath, "--import", "tsx", "agent/build.ts"], slow);
  return join(folder, "dist/agent");
}

async function extractTo(folder: string, commit: string): Promise<void> {
  await requireCommit(commit);
  const archive = join(folder, "source.tar");
  await command(["git", "archive", `--output=${archive}`, commit], slow);
  await command(["tar", "--extract", `--file=${archive}`, `--directory=${folder}`], slow);
  await rm(archive);
}

async function buildIn(folder: string, commit: string): Promise<void> {
  await chmod(folder, 0o755); // Postgres runs as another user, possibly from its node_modules.
  await extractTo(folder, commit);
  const npm = (...args: string[]) =>
    command(["env", `--chdir=${folder}`, "--unset=NODE_ENV", "UNDERSTUDY_SET_UP=1", "npm", ...args], slow);
  if (!(await linkPackages(folder)))
    await npm("install", "--no-save", "--prefer-offline", "--no-audit", "--no-fund");
  await npm("run", "--silent", "build");
  await build({
    absWorkingDir: folder,
    entryPoints: ["lab/stand/console-client.ts"],
    outfile: CLIENT,
    bundle: true,
    platform: "node",
  });
}

/** Shares today's node_modules by hard links. false: the lock files differ, or the cache is on another file system. */
async function linkPackages(folder: string): Promise<boolean> {
  const lockIn = (place: string) => readFile(join(place, "package-lock.json"), "utf8");
  if ((await lockIn(folder)) !== (await lockIn("."))) return false;
  const { code } = await tryCommand(["cp", "--archive", "--link", "node_modules", folder], slow);
  if (code !== 0) await rm(join(folder, "node_modules"), { recursive: true, force: true });
  return code === 0;
}
