import { machine } from "node:os";
import { readFamily } from "@/agent/distribution/family";
import { readPackageManager } from "@/agent/distribution/package-managers";
import { readOsRelease } from "@/agent/host/system";
import type { Family } from "@/protocol/distribution";
import { clusterPackageNames, type HostReport, witnessPackageNames } from "@/protocol/host-report";
import type { MissingRepository } from "@/protocol/package-sources";

/** Of CentOS Stream, AlmaLinux and Rocky Linux, of Oracle Linux and of Ubuntu. The agent enables no other repository. */
const freeRepository = /^(highavailability|ha|ol\d+_addons|universe)$/i;

/** Where a system has the cluster's packages, if its enabled sources lack them; null: unknown. */
export function clusterRepository(
  { id, version }: HostReport["os"],
  architecture: string,
  disabled: readonly string[],
): MissingRepository | null {
  const free = disabled.find((name) => freeRepository.test(name));
  if (free) return { kind: "disabled", name: free };
  if (id === "rhel") {
    const name = `rhel-${Number.parseInt(version, 10)}-for-${architecture}-highavailability-rpms`;
    return { kind: "subscription", name, command: `subscription-manager repos --enable ${name}` };
  }
  if (id === "sles") {
    const name = `sle-ha/${version}/${architecture}`;
    return { kind: "subscription", name, command: `SUSEConnect -p ${name} -r CODE` };
  }
  return id === "ubuntu"
    ? { kind: "manual", name: "universe", command: "add-apt-repository universe" }
    : null;
}

const ofTheCluster: readonly string[] = [
  ...clusterPackageNames,
  ...Object.values(witnessPackageNames),
  "sbd",
];

/** Whether {@link clusterRepository} has a package of the protocol. */
export const isInClusterRepository = (family: Family, name: string): boolean =>
  family === "ubuntu" || ofTheCluster.includes(name) || (family === "suse" && name === "drbd-utils");

/** The repository that would offer one of these packages of the protocol; null: unknown. */
export async function readMissingRepository(names: readonly string[]): Promise<MissingRepository | null> {
  const family = await readFamily();
  if (!names.some((name) => isInClusterRepository(family, name)))
    return family === "el" && names.includes("drbd-utils")
      ? { kind: "manual", name: "ELRepo", command: "dnf install elrepo-release" }
      : null;
  const disabled = await (await readPackageManager()).repositories?.readDisabled();
  return clusterRepository(await readOsRelease(), machine(), disabled ?? []);
}

/** It stays enabled, so that the cluster's packages get updates. */
export async function enableRepository({ name }: MissingRepository & { kind: "disabled" }): Promise<void> {
  await (await readPackageManager()).repositories?.enable(name);
}
