import { adopt, type FoundCluster } from "@/compiler/adopt/adopt";
import type { Definition } from "@/protocol/definition";

/** For tests only: two nodes whose cluster has this name in corosync.conf; null: it has none. */
export function foundPair(name: string | null): FoundCluster {
  const nodes = ["alpha", "bravo"].map((hostname, index) => ({
    hostname,
    index,
    address: `192.0.2.${11 + index}`,
  }));
  const noted = name === null ? "" : `<nvpair id="noted" name="cluster-name" value="${name}"/>`;
  return {
    corosyncConf: `# by hand
totem {
  version: 2${name === null ? "" : `\n  cluster_name: ${name}`}
  transport: knet
}
nodelist {
${nodes.map(({ hostname, index, address }) => `  node {\n    ring0_addr: ${address}\n    name: ${hostname}\n    nodeid: ${index + 1}\n  }`).join("\n")}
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
    servers: nodes.map(({ hostname, index, address }) => ({
      serverId: `6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f000${index + 1}`,
      hostname,
      resolved: {},
      interfaces: [{ name: "eth0", addresses: [{ address, prefix: 24 }] }],
    })),
  };
}

/** For tests only: the same, adopted under another name. */
export const adoptedPair = (found: string | null, name: string): Definition =>
  adopt(foundPair(found), { name }).definition;
