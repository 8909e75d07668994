import { adopt, type FoundCluster, type FoundServer } from "@/compiler/adopt/adopt";
import { withNode } from "@/compiler/editing/edit-nodes";
import { addedNode, serverIdOf } from "@/compiler/testing/definitions";
import type { Definition } from "@/protocol/definition";

/** alpha (.11) and bravo (.12), with one adapter in each of these /24 networks. */
export const foundServers = (...prefixes: string[]): FoundServer[] =>
  ["alpha", "bravo"].map((hostname, place) => ({
    serverId: serverIdOf(place + 1),
    hostname,
    resolved: {},
    interfaces: prefixes.map((prefix, adapter) => ({
      name: `eth${adapter}`,
      addresses: [{ address: `${prefix}.${11 + place}`, prefix: 24 }],
    })),
  }));

/** Adds charlie (.13) to every network. */
export function withCharlie(definition: Definition): Definition {
  const interfaces = definition.networks.map(({ name, subnet }) => [
    name,
    { adapter: "eth0", address: subnet.replace("0/24", "13") },
  ]);
  return withNode(definition, addedNode("charlie", { interfaces: Object.fromEntries(interfaces) }));
}

/** For tests only: two nodes whose cluster has this name in corosync.conf; null: it has none. */
export function foundPair(name: string | null): FoundCluster {
  const node = (hostname: string, id: number) =>
    `  node {\n    ring0_addr: 192.0.2.1${id}\n    name: ${hostname}\n    nodeid: ${id}\n  }`;
  const noted = name === null ? "" : `<nvpair id="noted" name="cluster-name" value="${name}"/>`;
  return {
    corosyncConf: `# by hand
totem {
  version: 2${name === null ? "" : `\n  cluster_name: ${name}`}
  transport: knet
}
nodelist {
${node("alpha", 1)}
${node("bravo", 2)}
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
`,
    cib: `<cib><configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>${noted}
    </cluster_property_set></crm_config><resources>
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources></configuration></cib>`,
    servers: foundServers("192.0.2"),
  };
}

/** For tests only: the same, adopted under another name. */
export const adoptedPair = (found: string | null, name: string): Definition =>
  adopt(foundPair(found), { name }).definition;
