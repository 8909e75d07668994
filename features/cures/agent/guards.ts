import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { readCib } from "@/agent/pacemaker/cib";
import { plainValues } from "@/agent/pacemaker/plain-values";
import { descendants, parseXml } from "@/agent/pacemaker/xml";
import { paths } from "@/agent/paths";
import { programs } from "@/features/cures/agent/listen/programs";
import type { Unit } from "@/features/cures/agent/units";
import { problemError } from "@/protocol/phrase";

const NEEDED = {
  system:
    "systemd|dbus|user|init|polkit|auditd|apparmor|r?syslog|crond?|atd|chronyd?|ntp(d|sec)?|watchdog|cloud-(init|config|final)|qemu-guest-agent|open-vm-tools|vmtoolsd",
  signIn: "sshd?|dropbear|.*getty|sssd|nscd|nslcd|winbind",
  network:
    "network(ing)?|NetworkManager|ifup|dhcpcd|wickedd?|firewalld|ufw|nftables|ip6?tables|wg|openvpn|strongswan|tailscaled",
  storage: "drbd|lvm2?|dm|mdmonitor|multipathd|iscsid?|open-iscsi|rpcbind|dlm|lvmlockd",
  engines: "docker|containerd|podman|libvirtd?|virt[a-z]+d",
  cluster: "corosync|pacemaker|pcsd|sbd|booth|understudy",
};
const NEEDED_NAME = new RegExp(`^(${Object.values(NEEDED).join("|")})[-_@.]`);
const EARLY_TARGET = /^(sysinit|basic|local-fs(-pre)?|network(-pre|-online)?)\.target$/;

export const isOfSystem = ({ id, words }: Unit): boolean =>
  !/\.(service|socket|timer|path)$/.test(id) ||
  words("Names").some((name) => NEEDED_NAME.test(name)) ||
  words("Before").some((name) => EARLY_TARGET.test(name));

export function requireNotOfSystem(units: readonly Unit[]): void {
  const needed = units.find(isOfSystem);
  if (needed) throw problemError({ code: "cures.of-system", params: { unit: needed.id } });
}

const withoutService = (name: string) => name.replace(/\.service$/, "");

function programOf(unit: string): string {
  const name = withoutService(unit).replace(/@.*/, "");
  return Object.entries(programs).find(([, { names }]) => names.test(name))?.[0] ?? name.replaceAll("-", "");
}

/** A resource agent adopts a process that the program's own unit has started, so every resource of the same program counts. */
export function resourceRunning(cib: string, names: readonly string[]): string | undefined {
  const units = names.map(withoutService);
  return [...descendants(parseXml(cib))].find((element) => {
    const { class: standard, type } = element.attributes;
    if (!type || !["primitive", "template"].includes(element.name)) return false;
    if (standard !== "ocf") return units.includes(withoutService(type));
    const parameters = plainValues(element, "instance_attributes");
    const start = (parameters.get("start") ?? parameters.get("unit"))?.split(/[\s/]/) ?? [];
    return (
      units.map(programOf).includes(programOf(parameters.get("engine") ?? type)) ||
      start.some((word) => units.includes(withoutService(word)))
    );
  })?.attributes.id;
}

export async function requireNotOfCluster(units: readonly Unit[]): Promise<void> {
  const file = `${paths.cib}/cib.xml`;
  if (units.length === 0 || !existsSync(file)) return;
  const cib = await readCib().catch(() => readFile(file, "utf8"));
  for (const { id: unit, words } of units) {
    // The timers of a protected service have no resource of their own.
    const isProtected = words("DropInPaths").some((path) => path.includes(".d/understudy-"));
    if (isProtected || resourceRunning(cib, words("Names")))
      throw problemError({ code: "cures.of-cluster", params: { unit } });
  }
}
