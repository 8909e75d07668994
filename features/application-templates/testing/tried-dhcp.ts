import { expect } from "vitest";
import { HELPER_FOLDER } from "@/features/application-templates/templates/template";
import type { TriedApplication } from "@/features/application-templates/testing/tried-application";

/** Gets a lease for a client with this one-byte id, and leaves the adapter as it is. */
const lease = (client: string, name: string): string[] => [
  ...["busybox", "udhcpc", "-i", "eth0", "-f", "-q", "-n", "-s", "/bin/true"],
  ...["-x", `0x3d:00${client}`, "-x", `hostname:${name}`],
];

export const dhcpServer: TriedApplication = {
  template: "dhcp",
  packages: ["isc-dhcp-server"],
  clients: ["busybox-static"],
  data: "/var/lib/dhcp",
  async prepare(host, address) {
    const network = host.addresses.public.replace(/\d+$/, "");
    await host.writeFile("/etc/default/isc-dhcp-server", 'INTERFACESv4="eth0"\nINTERFACESv6=""\n');
    await host.writeFile(
      "/etc/dhcp/dhcpd.conf",
      [
        // The check asks an authoritative server in another way. Both ways are tried.
        host.name === "alpha" ? "authoritative;" : "",
        `server-identifier ${address};`,
        `subnet ${network}0 netmask 255.255.255.0 { range ${network}200 ${network}210; }\n`,
      ].join("\n"),
    );
  },
  writes: () => lease("01", "teapot"),
  asks: (address) => [
    { run: lease("02", "kettle"), expect: new RegExp(`lease of [\\d.]+ obtained from ${address},`) },
  ],
  async inspect(owner, address) {
    expect(await owner.run(["cat", "/var/lib/dhcp/dhcpd.leases"])).toContain('client-hostname "teapot"');
    const check = async () => (await owner.exec([`${HELPER_FOLDER}/dhcp-check`, address])).stderr;
    const server = (await owner.run(["cat", "/run/dhcpd.pid"])).trim();
    await owner.run(["kill", "-STOP", server]);
    const whileFrozen = await check();
    await owner.run(["kill", "-CONT", server]);
    expect(whileFrozen).toContain("the DHCP server does not answer");
  },
};
