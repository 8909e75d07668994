import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { prometheusFolder } from "@/lab/prometheus";
import { slapdRuns } from "@/lab/slapd";
import { unpackPackage } from "@/lab/unpacked-package";

const APT_LOCK = "/run/understudy-apt.lock";

/** The Debian package that brings what the lab or the tests need, and a file of it. */
const programs = {
  lab: {
    mmdebstrap: "/usr/bin/mmdebstrap",
    "apt-utils": "/usr/bin/apt-ftparchive",
    nftables: "/usr/sbin/nft",
    iproute2: "/usr/sbin/ip",
    "openssh-client": "/usr/bin/ssh",
    e2fsprogs: "/usr/sbin/mke2fs",
    rpm: "/usr/bin/rpmbuild",
  },
  test: {
    // Without a window: uses a tenth less processor time, which the hosts need.
    "chromium-headless-shell": "/usr/bin/chromium-headless-shell",
    // Screenshots in Chinese are of no use without its signs.
    "fonts-wqy-zenhei": "/usr/share/fonts/truetype/wqy/wqy-zenhei.ttc",
    rsync: "/usr/bin/rsync",
    "btrfs-progs": "/usr/bin/btrfs",
    openssl: "/usr/bin/openssl",
    shellcheck: "/usr/bin/shellcheck",
  },
  all: {
    // Podman's other runtime, crun, refuses hybrid cgroups.
    runc: "/usr/sbin/runc",
    podman: "/usr/bin/podman",
    catatonit: "/usr/bin/catatonit",
    // An earlier major version, to migrate from.
    postgresql: "/usr/lib/postgresql",
  },
};

/**
 * Installs the Debian packages that are missing for the lab, for the tests, or for all tests (each includes the former),
 * saying which. Where there is no apt-get or no root it only says what is missing; the caller goes on and
 * finds out what works.
 */
export async function installSystemPackages(
  purpose: keyof typeof programs,
  say: (line: string) => void,
): Promise<void> {
  const wanted = Object.entries({
    ...programs.lab,
    ...(purpose !== "lab" && programs.test),
    ...(purpose === "all" && programs.all),
  });
  const missing = wanted.filter(([, path]) => !existsSync(path)).map(([name]) => name);
  const unpacked: string[] = [];
  if (purpose !== "lab" && prometheusFolder() === null) unpacked.push("prometheus");
  if (purpose !== "lab" && !slapdRuns()) unpacked.push("slapd");
  const all = [...missing, ...unpacked].join(", ");
  if (all === "") return;
  if (process.platform !== "linux" || !existsSync("/usr/bin/apt-get") || process.getuid?.() !== 0) {
    say(`system packages missing: ${all} (installing them needs Debian and root)`);
    return;
  }
  say(`system packages: installing ${all}`);
  await aptGet(["update"]);
  if (missing.length > 0) await aptGet(["install", "--yes", "--no-install-recommends", ...missing]);
  if (unpacked.includes("prometheus")) await unpackPackage("prometheus");
  if (unpacked.includes("slapd"))
    await aptGet(["satisfy", "--yes", "--no-install-recommends", await unpackPackage("slapd")]);
}

function aptGet(args: string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    // prepare-lab.ts may be installing too, and apt fails instead of waiting for its lock.
    const child = spawn("flock", [APT_LOCK, "/usr/bin/apt-get", "--quiet", ...args], {
      stdio: ["ignore", "ignore", "pipe"],
      env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
    });
    let said = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      said += text;
    });
    child.once("error", reject);
    child.once("exit", (code) => {
      if (code === 0) resolve();
      else reject(new Error(`apt-get ${args[0]} failed: ${said.trim().split("\n").slice(-3).join(" ")}`));
    });
  });
}
