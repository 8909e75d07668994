import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type PrivateApt, privateApt } from "@/lab/private-apt";
import { command } from "@/lab/run-command";
import { BUILD_SECONDS } from "@/lab/stage";
import { STAND_IN_BASIS } from "@/lab/suite";

/** Runs a program of this machine that may take long. */
export const buildStep = (argv: string[], input?: string): Promise<string> =>
  command(argv, { timeoutMs: BUILD_SECONDS * 1000, input });

export async function copyTree(from: string, to: string): Promise<void> {
  await buildStep(["cp", "--archive", "--reflink=auto", "--no-target-directory", from, to]);
}

/** Runs a program in a root, without a network. No process or mount outlives it. */
export const runIn = (root: string, argv: string[], folder = "/"): Promise<string> =>
  buildStep([
    ...["unshare", "--net", "--pid", "--kill-child", `--mount-proc=${root}/proc`, "--"],
    ...["chroot", root, "env", "--ignore-environment", `--chdir=${folder}`],
    ...["PATH=/usr/sbin:/usr/bin", "HOME=/root", "DEBIAN_FRONTEND=noninteractive", "SYSTEMD_OFFLINE=1"],
    ...argv,
  ]);

/** Writes a file and its folders. A link in its place is replaced: it might point out of the root. */
export async function writeIn(root: string, path: string, text: string, mode = 0o644): Promise<void> {
  const file = join(root, path);
  await mkdir(dirname(file), { recursive: true });
  await rm(file, { force: true });
  await writeFile(file, text, { mode });
}

export async function removeIn(root: string, paths: readonly string[]): Promise<void> {
  for (const path of paths) await rm(join(root, path), { recursive: true, force: true });
}

/** Installs Debian packages in a root and starts none of their services. Returns the apt that fetched them. */
export async function installIn(root: string, names: string[], scratch: string): Promise<PrivateApt> {
  const apt = await privateApt(scratch, STAND_IN_BASIS, "packages");
  const has = `--option=Dir::State::status=${join(root, "var/lib/dpkg/status")}`;
  const install = ["install", "--yes", "--no-install-recommends"];
  await apt.run([has, ...install, "--download-only", ...names]);
  const files = (await readdir(apt.archives)).filter((file) => file.endsWith(".deb"));
  for (const file of files) await rename(join(apt.archives, file), join(root, "tmp", file));
  const inside = files.map((file) => `/tmp/${file}`);
  await writeIn(root, "/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755);
  await runIn(root, ["apt-get", "--option=DPkg::Options::=--force-unsafe-io", ...install, ...inside]);
  await removeIn(root, ["/usr/sbin/policy-rc.d", ...inside]);
  return apt;
}

/** Removes Debian packages, also if others depend on them. */
export async function purgeIn(root: string, names: readonly string[]): Promise<void> {
  await runIn(root, ["dpkg", "--purge", "--force-depends", "--force-unsafe-io", ...names]);
}

export async function writeOsRelease(root: string, fields: Record<string, string>): Promise<void> {
  const lines = Object.entries(fields).map(([key, value]) => `${key}="${value}"\n`);
  // /etc/os-release is a link to it.
  await writeIn(root, "/usr/lib/os-release", lines.join(""));
}
