import { randomBytes } from "node:crypto";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

export const CONF = "/etc/corosync/corosync.conf";
const NAME = "found";

/** Makes a cluster of two hosts as an administrator would, with another tool. */
export type MakeCluster = (first: LabHost, second: LabHost) => Promise<void>;

const install = (hosts: LabHost[], tool: string) =>
  Promise.all(hosts.map((host) => installOffered(host, [tool])));

const start = (host: LabHost) =>
  host.run(["systemctl", "enable", "--now", "corosync", "pacemaker"], { timeoutMs: 60_000 });

export const byPcs =
  (transport: "knet" | "udpu"): MakeCluster =>
  async (...hosts) => {
    await install(hosts, "pcs");
    // Debian's example counts as a cluster for pcs.
    for (const host of hosts) await host.run(["rm", "--force", CONF]);
    const [first] = hosts;
    await authorizePcs(first, hosts);
    const nodes = hosts.flatMap(({ name, addresses }) => [
      name,
      `addr=${addresses.private}`,
      ...(transport === "knet" ? [`addr=${addresses.public}`] : []),
    ]);
    await first.run(["pcs", "cluster", "setup", NAME, ...nodes, "transport", transport], {
      timeoutMs: 120_000,
    });
    await Promise.all(hosts.map(start));
  };

export const byCrm: MakeCluster = async (first, second) => {
  await install([first], "crmsh");
  await first.run(["rm", "--force", CONF]);
  await first.run(["crm", "cluster", "init", "corosync", "--yes", "--interface", "eth1", "--name", NAME], {
    timeoutMs: 60_000,
  });
  await start(first);
  const crm = (...argv: string[]) => first.run(["crm", "corosync", ...argv], { timeoutMs: 60_000 });
  await until("the first node answers", 60, () => first.run(["cibadmin", "--query"]));
  await crm("add-node", second.addresses.private, second.name);
  await crm("set", "quorum.expected_votes", "2");
  await crm("set", "quorum.two_node", "1");
  await first.run(["corosync-cfgtool", "-R"]);
  await second.writeFile(CONF, await first.run(["cat", CONF]));
  await copyKey(first, second);
  await start(second);
};

/** Debian's example with the nodes filled in: not encrypted, and without a key. */
export const bySample: MakeCluster = async (...hosts) => {
  const [first] = hosts;
  const sample = await first.run(["cat", CONF]);
  const nodes = hosts.map(
    ({ name, addresses }, place) =>
      `\tnode {\n\t\tname: ${name}\n\t\tnodeid: ${place + 1}\n\t\tring0_addr: ${addresses.private}\n\t}\n`,
  );
  const conf = `${sample.slice(0, sample.indexOf("nodelist {"))}nodelist {\n${nodes.join("")}}\n`;
  await Promise.all(
    hosts.map(async (host) => {
      await host.writeFile(CONF, conf.replace("cluster_name: debian", `cluster_name: ${NAME}`));
      await start(host);
    }),
  );
};

interface Handwritten {
  /** The lines of a host's `node` section. */
  node(host: LabHost, place: number): string[];
  totem: string[];
  quorum: string[];
  /** Appended to the file. */
  more?: string;
}

const section = (name: string, lines: string[]) => [`${name} {`, ...lines.map((line) => `  ${line}`), "}"];

/** A corosync.conf after a vendor's guide, and a key from `corosync-keygen`. */
export const byHand =
  ({ node, totem, quorum, more = "" }: Handwritten): MakeCluster =>
  async (...hosts) => {
    const conf = [
      ...section("totem", ["version: 2", ...totem]),
      ...section(
        "nodelist",
        hosts.flatMap((host, place) => section("node", node(host, place))),
      ),
      ...section("quorum", ["provider: corosync_votequorum", ...quorum]),
      more,
    ].join("\n");
    await hosts[0].run(["corosync-keygen"]);
    await copyKey(...hosts);
    for (const host of hosts) await host.writeFile(CONF, conf);
    await Promise.all(hosts.map(start));
  };

async function copyKey(from: LabHost, to: LabHost): Promise<void> {
  const key = await from.run(["base64", "/etc/corosync/authkey"]);
  await to.run(["sh", "-c", "base64 --decode > /etc/corosync/authkey"], { input: key });
}

/** pcs and crm, for a cluster that the console makes afterwards. */
export async function installTools(hosts: LabHost[]): Promise<void> {
  for (const tool of ["pcs", "crmsh"]) await install(hosts, tool);
}

/** Lets pcs on the first host reach all hosts. */
export async function authorizePcs(first: LabHost, hosts: LabHost[]): Promise<void> {
  const password = randomBytes(12).toString("hex");
  for (const host of hosts) {
    await host.run(["chpasswd"], { input: `hacluster:${password}\n` });
    await host.run(["systemctl", "start", "pcsd"], { timeoutMs: 60_000 });
  }
  const known = hosts.flatMap(({ name, addresses }) => [name, `addr=${addresses.public}`]);
  await until("pcs knows the hosts", 60, () =>
    first.run(["pcs", "host", "auth", ...known, "-u", "hacluster"], { input: `${password}\n` }),
  );
}
