import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import {
  isLocked,
  parseCandidates,
  parseOwners,
  parseSecurityFixes,
  parseSimulation,
  parseVersions,
  whatFailed,
} from "@/agent/distribution/apt-output";
import { createClusterAccount } from "@/agent/distribution/cluster-account";
import { readFamily } from "@/agent/distribution/family";
import { INSTALLED_WITHIN_MS, type PackageManager } from "@/agent/distribution/package-manager";
import { runWithProxy } from "@/agent/distribution/proxy";
import { type CommandOptions, runCommand } from "@/agent/run-command";
import { toProblem } from "@/protocol/problem";

export const dpkgDatabase = "/var/lib/dpkg/status";

/** A minimal installation lacks it. */
const ADD_REPOSITORY = "/usr/bin/add-apt-repository";
const LOCK_AWAITED_S = 300;
const LOCK_TRIED_EVERY_MS = 1000;

/** needrestart would restart services by itself, also those of the cluster. */
const environment = {
  DEBIAN_FRONTEND: "noninteractive",
  APT_LISTCHANGES_FRONTEND: "none",
  NEEDRESTART_SUSPEND: "1",
};
/** New packages are installed where updates need them, such as a new kernel. None is removed. */
const upgrade = ["upgrade", "--with-new-pkgs"];
const installOptions = [
  "--yes",
  // The server's own automatic updates may be running.
  `--option=DPkg::Lock::Timeout=${LOCK_AWAITED_S}`,
  // Otherwise dpkg's errors are part of the normal output.
  "--option=Dpkg::Use-Pty=0",
  "--option=Dpkg::Options::=--force-confdef",
  "--option=Dpkg::Options::=--force-confold",
];

const aptGet = (args: readonly string[], options: CommandOptions = {}) =>
  runWithProxy("apt-get", args, { environment, timeoutMs: INSTALLED_WITHIN_MS, ...options });

const readPolicy = async (names: readonly string[], timeoutMs: number) =>
  (await runCommand("apt-cache", ["policy", ...names], { timeoutMs })).stdout;

export const apt: PackageManager = {
  async readVersions(names) {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: dpkg-query's own placeholders
    const format = "${Package} ${db:Status-Status} ${Version}\\n";
    // Exit code 1: some of them are unknown to dpkg.
    const { stdout } = await runCommand("dpkg-query", ["-W", "-f", format, ...names], { accept: [0, 1] });
    return parseVersions(stdout);
  },

  async readOwners(files) {
    const patterns = files.map((file) => file.replace(/[*?[\\]/g, "\\$&"));
    // Exit code 1: some of them belong to no package.
    const options = { accept: [0, 1], timeoutMs: 20_000 };
    return parseOwners((await runCommand("dpkg-query", ["--search", "--", ...patterns], options)).stdout);
  },

  async refresh(withinMs) {
    const lockDeadline = performance.now() + LOCK_AWAITED_S * 1000;
    for (const deadline = performance.now() + withinMs; ; await pause(LOCK_TRIED_EVERY_MS)) {
      const timeoutMs = Math.round(deadline - performance.now());
      if (timeoutMs <= 0) return false;
      const problem = await aptGet(["update", "--error-on=any"], { timeoutMs }).then(() => null, toProblem);
      if (!problem) return true;
      // The server's own daily update reads the sources too. apt's option for waiting does not cover the lock of the lists.
      if (!isLocked(problem.detail.command?.stderr ?? "") || performance.now() > lockDeadline) return false;
    }
  },

  readOffered: async (names, timeoutMs) => new Set((await apt.readCandidates(names, timeoutMs)).keys()),

  readCandidates: async (names, timeoutMs) => parseCandidates(await readPolicy(names, timeoutMs)),

  async install(names, options) {
    if (names.includes("pacemaker")) await createClusterAccount();
    const removal = options?.keepsOthers ? ["--no-remove"] : [];
    await aptGet(["install", "--no-install-recommends", ...removal, ...installOptions, "--", ...names]);
  },

  /** The installation that follows shows whether it worked. */
  async finishInterrupted() {
    const options = { environment, timeoutMs: INSTALLED_WITHIN_MS, accept: "any" } as const;
    await runCommand("dpkg", ["--force-confold", "--configure", "--pending"], options);
    await aptGet(
      ["install", "--fix-broken", "--no-remove", "--no-install-recommends", ...installOptions],
      options,
    );
  },

  readUnfinished: async () => (await runCommand("dpkg", ["--audit"], { accept: "any" })).stdout.trim(),

  async readUpdates(timeoutMs) {
    const updates = parseSimulation((await aptGet(["--simulate", ...upgrade], { timeoutMs })).stdout);
    const names = updates.filter(({ security }) => !security).map(({ name }) => name);
    if (names.length === 0) return updates;
    const fixed = parseSecurityFixes(await readPolicy(names, timeoutMs));
    return updates.map((each) => ({ ...each, security: each.security || fixed.has(each.name) }));
  },

  async update(names) {
    const what = names === "all" ? upgrade : ["install", "--only-upgrade", "--no-remove", "--", ...names];
    await aptGet([...installOptions, ...what]);
  },

  repositories: {
    async readDisabled() {
      if ((await readFamily()) !== "ubuntu" || !existsSync(ADD_REPOSITORY)) return [];
      const { stdout } = await runCommand("apt-get", [
        "indextargets",
        "--no-release-info",
        "--format=$(COMPONENT)",
      ]);
      return stdout.split("\n").includes("universe") ? [] : ["universe"];
    },
    async enable(component) {
      await runCommand(ADD_REPOSITORY, ["--yes", "--no-update", "--component", component], {
        timeoutMs: 60_000,
      });
    },
  },

  requestsRestart: async () => existsSync("/run/reboot-required"),
  whatFailed,
  repairCommand: "dpkg --configure -a; apt-get --fix-broken install",
};
