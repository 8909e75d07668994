import type { Family } from "@/protocol/distribution";
import type { InstallablePackage } from "@/protocol/host-report";

/** Packages that together stand for one name of the protocol. The first one gives the version. */
export type PackageSet = readonly [string, ...string[]];
/** The releases of a family differ. The server uses the first set that it has or is offered. */
type Choices = readonly [PackageSet, ...PackageSet[]];
type Table = Partial<Record<InstallablePackage, Choices>>;

const rpm: Table = {
  "pacemaker-cli-utils": [["pacemaker-cli"]],
  "bind9-dnsutils": [["bind-utils"]],
  "charon-systemd": [["strongswan"]],
  "fence-agents": [["fence-agents-all"], ["fence-agents"]],
  "openssh-client": [["openssh-clients"]],
  postgresql: [["postgresql-server", "openssl"], ["postgresql-server"]],
  "sg3-utils": [["sg3_utils"]],
};

/** ELRepo's builds. DRBD 8.4 is first, because it is the one that the tests run. */
const drbdOfEl: Choices = [
  ["drbd84-utils", "kmod-drbd84"],
  ["drbd9x-utils", "kmod-drbd9x"],
  ["drbd90-utils", "kmod-drbd90"],
  // With a module from elsewhere.
  ["drbd9x-utils"],
  ["drbd90-utils"],
  ["drbd-utils", "drbd-pacemaker", "drbd-udev"],
];

/** The protocol's names are Debian's. These differ. */
const tables: Record<Family, Table> = {
  debian: {},
  ubuntu: {
    "resource-agents": [["resource-agents-base", "resource-agents-extra"], ["resource-agents"]],
    "fence-agents": [["fence-agents-base", "fence-agents-extra"], ["fence-agents"]],
  },
  el: {
    ...rpm,
    corosync: [["corosync", "libknet1-plugins-all"], ["corosync"]],
    "drbd-utils": drbdOfEl,
    "krb5-user": [["krb5-workstation"]],
    "mariadb-server": [["mariadb-server", "openssl"], ["mariadb-server"]],
    "multipath-tools": [["device-mapper-multipath"], ["multipath-tools"]],
    "open-iscsi": [["iscsi-initiator-utils"], ["open-iscsi"]],
    rsync: [["rsync", "rsync-rrsync"], ["rsync"]],
    "thin-provisioning-tools": [["device-mapper-persistent-data"], ["thin-provisioning-tools"]],
  },
  suse: {
    ...rpm,
    "btrfs-progs": [["btrfsprogs"]],
    "krb5-user": [["krb5-client"]],
    "mariadb-server": [["mariadb", "mariadb-client"]],
    "mariadb-backup": [["mariadb"]],
  },
};

export const choicesFor = (family: Family, name: string): Choices =>
  tables[family][name as InstallablePackage] ?? [[name]];

/** The first set of which every package is `present`. */
export const chooseSet = (
  family: Family,
  name: string,
  present: { has(name: string): boolean },
): PackageSet | undefined => choicesFor(family, name).find((set) => set.every((each) => present.has(each)));

/** Every package that these names can stand for. */
export const allChoices = (family: Family, names: readonly string[]): string[] => [
  ...new Set(names.flatMap((name) => choicesFor(family, name).flat())),
];
