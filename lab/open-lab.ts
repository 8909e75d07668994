import { randomBytes } from "node:crypto";
import { mkdir, rm } from "node:fs/promises";
import { type CachePart, type DebianCache, debianCache, offerPackages } from "@/lab/debian-root";
import { Lab } from "@/lab/lab";
import {
  claimIndex,
  folderOf,
  type LabRecord,
  labNamePattern,
  readRecord,
  writeRecord,
} from "@/lab/lab-record";
import { firstNetworks, gatewayOf, hostNames, type Kernel } from "@/lab/layout";
import { makeNetwork } from "@/lab/network";
import { preparedHost } from "@/lab/prepared-host";
import { isAlive, processIdentity } from "@/lab/process-identity";
import { makeSharedDisks } from "@/lab/shared-disks";
import { standInCache } from "@/lab/stand-ins/stand-in-cache";
import { startSwitchProcess } from "@/lab/start-power-switch";
import { defaultHostSuite, isStandIn, type Suite } from "@/lab/suite";
import { takeDown } from "@/lab/take-down";
import { makeChannelKeys } from "@/lab/uml/channel";
import { confiningDisk } from "@/lab/uml/confining-disk";
import { type UmlCache, umlCache } from "@/lab/uml/uml-cache";

export interface LabOptions {
  /** Lower-case letters, digits, "-". A lab of the same name whose owner process died is removed first. */
  name?: string;
  servers?: number;
  /** The Debian release or stand-in that its hosts run; see {@link defaultHostSuite}. */
  suite?: Suite;
  /** The machine's kernel (the default), or a separate one for each host ({@link UmlHost}). */
  kernel?: Kernel;
  /** For hosts with their own kernel: the security module that confines their services. */
  security?: UmlCache["security"];
  /** For hosts with their own kernel. false: they have only their root disk, ext4 with about 6 GB free. */
  hasSpareDisk?: boolean;
  /** Of each host with its own kernel. Corosync and SBD lock about half of the default. */
  memoryMiB?: number;
  /** Which hosts have the cluster's packages: all (true, the default), none, or the named ones. */
  clusterPackages?: boolean | string[];
  /** Packages that Debian hosts have from the start, by host name. They are installed once, into the lab's cache. */
  packages?: Record<string, readonly string[]>;
  /** "cluster": does not wait for the packages that hosts can install; see {@link debianCache}. */
  cachePart?: CachePart;
  sharedDisks?: number;
  sharedDiskMiB?: number;
  /** Delay between power on and the start of a host, like a server's firmware; default 0 ms. */
  firmwareMs?: number;
  /** false: the lab remains when this process ends (`lab up`). */
  owned?: boolean;
  onProgress?: (line: string) => void;
  /** Called with this machine's address in the lab, before the hosts start. */
  onGateway?: (address: string) => void;
}

/** Creates a lab and waits until its hosts are up. Builds the Debian root first if it is missing. */
export async function openLab(options: LabOptions = {}): Promise<Lab> {
  const say = options.onProgress ?? (() => {});
  const name = options.name ?? `lab-${process.pid}`;
  if (!labNamePattern.test(name))
    throw new Error(`${JSON.stringify(name)} is no name for a lab: lower-case letters, digits and "-"`);
  const servers = options.servers ?? 3;
  if (!Number.isInteger(servers) || servers < 1 || servers > hostNames.length) {
    throw new Error(`a lab has 1 to ${hostNames.length} servers, not ${servers}`);
  }
  if (options.kernel === "uml" && (options.clusterPackages ?? true) !== true)
    throw new Error("hosts with a kernel of their own all have the cluster's packages");
  const { security } = options;
  if (security && options.kernel !== "uml")
    throw new Error(`${security} needs hosts with a kernel of their own`);
  await clearRemains(name, say);
  const suite = options.suite ?? (await defaultHostSuite());
  if (options.kernel === "uml" && isStandIn(suite) && suite !== "el")
    throw new Error(`hosts with a kernel of their own run Debian or the stand-in el, not ${suite}`);
  const cache = isStandIn(suite)
    ? await standInCache(suite, say, options.kernel === "uml")
    : await debianCache(suite, say, options.cachePart);
  const plain = options.kernel === "uml" ? await umlCache(suite, cache, say) : undefined;
  const uml = plain && security ? { ...plain, security, disk: await confiningDisk(plain.disk, say) } : plain;
  const having = options.clusterPackages ?? true;
  const hosts = await Promise.all(
    hostNames.slice(0, servers).map(async (host) => {
      const clusterPackages = Array.isArray(having) ? having.includes(host) : having;
      const packages = [...(options.packages?.[host] ?? [])];
      if (packages.length === 0 || isStandIn(suite)) return { name: host, clusterPackages };
      await offerPackages(packages, suite, cache);
      const from = uml ? { disk: uml.disk } : { root: clusterPackages ? cache.cluster : cache.base };
      const path = await preparedHost(host, packages, from, cache, say);
      return { name: host, clusterPackages, prepared: { path, packages } };
    }),
  );
  const index = await claimIndex(name);
  options.onGateway?.(gatewayOf(index));
  try {
    const lab = await build(name, index, { suite, cache, uml, hosts }, options);
    say(`lab: ${servers} servers are up on ${lab.gateway.replace(/\.1$/, ".0/24")}`);
    return lab;
  } catch (thrown) {
    await takeDown(name, index);
    throw thrown;
  }
}

async function build(
  name: string,
  index: number,
  { suite, cache, uml, hosts }: Pick<LabRecord, "suite" | "uml" | "hosts"> & { cache: DebianCache },
  options: LabOptions,
): Promise<Lab> {
  await mkdir(folderOf(name), { recursive: true, mode: 0o711 });
  const record: LabRecord = {
    name,
    index,
    password: randomBytes(12).toString("base64url"),
    owner: options.owned === false ? null : await processIdentity(process.pid),
    powerSwitch: null,
    suite,
    cache,
    uml,
    hasSpareDisk: options.hasSpareDisk,
    memoryMiB: options.memoryMiB,
    hosts,
    unplugged: [],
    sharedDisks: [],
  };
  await writeRecord(record);
  for (const network of firstNetworks) await makeNetwork(index, network);
  record.sharedDisks = await makeSharedDisks(
    name,
    options.sharedDisks ?? 0,
    options.sharedDiskMiB ?? 128,
    options.kernel,
  );
  if (uml) await makeChannelKeys(name);
  await writeRecord(record);
  record.powerSwitch = await startSwitchProcess(name, options.firmwareMs ?? 0);
  const lab = new Lab(record, cache);
  await Promise.all(lab.hosts.map((host) => host.start()));
  await Promise.all(lab.hosts.map((host) => host.booted()));
  return lab;
}

/** Removes what is left of a lab of this name whose owner was killed. @throws Error if the lab is in use */
async function clearRemains(name: string, say: (line: string) => void): Promise<void> {
  const record = await readRecord(name);
  if (!record) return void (await rm(folderOf(name), { recursive: true, force: true }).catch(() => {}));
  if (record.owner === null || (await isAlive(record.owner))) {
    throw new Error(`a lab ${name} stands already. Take it down first: npm run lab -- down ${name}`);
  }
  say(`lab: taking down what an interrupted lab ${name} left behind`);
  await takeDown(name, record.index);
}
