import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { lockFolder, type Release } from "@/lab/folder-lock";
import { labsFolder } from "@/lab/layout";
import { fetchPackages, indexPackages, missingIn, offeredPackages } from "@/lab/offered-packages";
import { writeSourcesOf } from "@/lab/package-sources";
import { command } from "@/lab/run-command";
import { type DebianSuite, isStandIn, type Suite } from "@/lab/suite";

/** What every server has before anything of a cluster is installed. */
const basePackages = [
  "systemd",
  "systemd-sysv",
  "libpam-systemd",
  "dbus",
  "iproute2",
  "iputils-ping",
  "nftables",
  "netbase",
  "procps",
  "curl",
  "ca-certificates",
  "nodejs",
  "less",
]; // prettier than one a line: it is a list of words
/** What a server of a cluster has besides. */
const clusterPackages = [
  "corosync",
  "corosync-qdevice",
  "pacemaker",
  "pacemaker-cli-utils",
  "resource-agents",
  "fence-agents",
  "nginx-light",
];
/** What a server needs for other parts in a cluster: only fetched, so that a test sees it installed. */
const laterPackages = ["corosync-qnetd"];
/** Debian starts these on installation; a server without a cluster does not run them. */
const sleepingServices = ["corosync", "corosync-qdevice", "pacemaker", "nginx"];

/** The parts of the cache: two roots, and the cluster's packages for installing without a network. */
export interface DebianCache {
  /** Without the cluster's packages. */
  base: string;
  /** With them installed. */
  cluster: string;
  /** A flat apt repository of the cluster's packages, those of offered-packages.ts, and all they need. On an RPM stand-in, its repositories. */
  packages: string;
}

export const cachePartsIn = (folder: string): DebianCache => ({
  base: join(folder, "base"),
  cluster: join(folder, "cluster"),
  packages: join(folder, "packages"),
});

export type CachePart = "all" | "cluster";

/** Where everything is kept that is made or fetched once. */
export const cacheFolder = () => process.env.UNDERSTUDY_LAB_CACHE ?? "/var/cache/understudy-lab";

/**
 * The hosts' Debian roots, made once with mmdebstrap from the machine's own package sources and kept under a
 * name that changes with release and recipe. Two processes that need them at once do not make them twice.
 * @param part "cluster": makes only that root. The packages may be added later, also while hosts run.
 */
export async function debianCache(
  suite: DebianSuite,
  say: (line: string) => void,
  part: CachePart = "all",
): Promise<DebianCache> {
  const recipe = JSON.stringify([
    basePackages,
    clusterPackages,
    laterPackages,
    sleepingServices,
    suite,
    4, // higher when the way they are made changes
  ]);
  const name = `${suite}-${createHash("sha256").update(recipe).digest("hex").slice(0, 12)}`;
  const folder = join(cacheFolder(), name);
  const cache = cachePartsIn(folder);
  const offered = offeredPackages(suite);
  const isComplete = async () =>
    existsSync(cache.base) && (await missingIn(cache.packages, offered)).length === 0;
  if (existsSync(cache.cluster) && (part === "cluster" || (await isComplete()))) return cache;
  await mkdir(cacheFolder(), { recursive: true });
  const release = await lockCache(say);
  try {
    // The roots hold programs that run as root, and get no updates.
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await mkdir(cache.packages, { recursive: true });
    const wanted = part === "cluster" ? [part] : (["base", "cluster"] as const);
    const missing = wanted.filter((root) => !existsSync(cache[root]));
    if (missing.length > 0) {
      say(`lab: making the servers' Debian roots (${suite}; once, about a minute)`);
      await makeRoots(missing, cache, suite);
      await removeOlder(suite, name);
    }
    if (part === "all") await fetchPackages(offered, cache.base, suite, cache.packages);
    return cache;
  } finally {
    await release();
  }
}

/** Adds those of these Debian packages to the hosts' package source that it lacks. A stand-in's source stays as it is. */
export async function offerPackages(
  names: readonly string[],
  suite: Suite,
  cache: DebianCache,
): Promise<void> {
  if (isStandIn(suite) || (await missingIn(cache.packages, names)).length === 0) return;
  const release = await lockCache(console.log);
  await fetchPackages(names, cache.base, suite, cache.packages).finally(release);
}

/** Each root appears in the cache only when it is whole; the base root also stands for the packages. */
async function makeRoots(
  roots: ("base" | "cluster")[],
  cache: DebianCache,
  suite: DebianSuite,
): Promise<void> {
  const folder = await mkdtemp(join(cacheFolder(), "making-"));
  const sources = await writeSourcesOf(suite, join(folder, "sources"));
  const download = ["apt-get install --yes --download-only", ...clusterPackages, ...laterPackages].join(" ");
  const make = {
    async base(target: string) {
      await debootstrap(suite, basePackages, target, sources, [
        `--customize-hook=chroot "$1" ${download}`,
        `--customize-hook=cp "$1"/var/cache/apt/archives/*.deb ${cache.packages}/`,
      ]);
      await indexPackages(cache.packages);
    },
    cluster: (target: string) =>
      debootstrap(suite, [...basePackages, ...clusterPackages], target, sources, [
        `--customize-hook=chroot "$1" systemctl disable ${sleepingServices.join(" ")}`,
      ]),
  };
  const made = roots.map(async (root) => {
    await make[root](join(folder, root));
    await rename(join(folder, root), cache[root]);
  });
  // Both must have ended before a failure releases the cache's lock.
  await Promise.allSettled(made);
  await Promise.all(made);
  await rm(folder, { recursive: true });
}

async function debootstrap(
  suite: string,
  packages: string[],
  target: string,
  sources: string[],
  hooks: string[],
) {
  await command(
    [
      "mmdebstrap",
      "--quiet",
      "--variant=minbase",
      '--aptopt=Acquire::Languages "none"',
      `--include=${packages.join(",")}`,
      // One sync at the end replaces one for each file. The hosts' own dpkg keeps its default.
      "--dpkgopt=force-unsafe-io",
      ...hooks,
      '--customize-hook=rm "$1"/etc/dpkg/dpkg.cfg.d/99mmdebstrap',
      suite,
      target,
      ...sources,
    ],
    { timeoutMs: 900_000 },
  );
  await command(["sync", "--file-system", target], { timeoutMs: 300_000 });
}

export const lockCache = (say: (line: string) => void): Promise<Release> =>
  lockFolder(join(cacheFolder(), "making"), 1200, (owner) =>
    say(`lab: process ${owner} is making the servers' Debian root; waiting for it`),
  );

/** Roots of older recipes of the same release, and of makings that were interrupted; what others keep in the cache stays. */
export const removeOlder = (suite: string, keep: string): Promise<void> =>
  removeFromCache(new RegExp(`^${suite}-[0-9a-f]{12}$|^making-`), keep);

/** Removes nothing while labs stand, whose hosts run on the cache. */
export async function removeFromCache(older: RegExp, keep: string, minimumAgeMs = 0): Promise<void> {
  const labs = await readdir(labsFolder).catch((): string[] => []);
  if (labs.some((name) => !name.startsWith("."))) return;
  for (const entry of await readdir(cacheFolder())) {
    if (entry === keep || !older.test(entry)) continue;
    const path = join(cacheFolder(), entry);
    if (minimumAgeMs && Date.now() - (await stat(path)).mtimeMs < minimumAgeMs) continue;
    await rm(path, { recursive: true, force: true });
  }
}
