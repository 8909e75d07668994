import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { afterCompiling, compile } from "@/compiler/compile";
import { requireAsDecided } from "@/compiler/corosync-conf/require-as-decided";
import { withTiming } from "@/compiler/corosync-conf/timing-values";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness, withWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { profileTiming } from "@/protocol/timing-profile";

const server = (place: number) => `6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f000${place}`;
const names = ["alpha", "bravo"];
const cib = `<cib><configuration><crm_config/>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="bravo"/></nodes>
  <resources/><constraints/></configuration></cib>`;
const servers = names.map((hostname, place) => ({
  serverId: server(place + 1),
  hostname,
  resolved: {},
  interfaces: ["192.0.2", "198.51.100"].map((subnet, adapter) => ({
    name: `eth${adapter}`,
    addresses: [{ address: `${subnet}.${11 + place}`, prefix: 24 }],
  })),
}));
const subnets = { link0: "192.0.2", link1: "198.51.100" } as Record<string, string>;
const withThird = (before: Definition) =>
  withNode(before, {
    node: { name: "charlie", nodeId: 3, serverId: server(3), description: "", paused: null },
    interfaces: Object.fromEntries(
      before.networks.map(({ name }) => [name, { adapter: "eth0", address: `${subnets[name]}.13` }]),
    ),
    plugs: {},
  });

/** Changes one after the other, and what each leaves in the quorum section. */
const changes: [string, (before: Definition) => Definition, RegExp][] = [
  ["another timing", (before) => withTiming(before, profileTiming("cloud", 2)), /two_node: 1/],
  [
    "a witness",
    (before) => withWitness(before, { serverId: server(9), address: "203.0.113.7" }),
    /algorithm: ffsplit/,
  ],
  ["no witness", withoutWitness, /two_node: 1/],
  ["one more node", withThird, /^(?!.*two_node: 1)/s],
  ["one node less", (before) => withoutNode(before, "alpha"), /two_node: 1/],
];

describe.each(["made-by-pcs.conf", "made-by-crm.conf"])("a cluster with %s", (file) => {
  const corosyncConf = readFileSync(fileURLToPath(new URL(`found/${file}`, import.meta.url)), "utf8");

  it("is adopted unchanged, and Corosync reads each later change as it was decided", () => {
    const { definition } = adopt({ corosyncConf, cib, servers });
    expect(definition.nodes.map(({ name }) => name)).toEqual(names);
    expect(compile(definition, "masked").corosyncConf).toBe(corosyncConf);
    let now = definition;
    for (const [what, change, quorum] of changes) {
      const next = afterCompiling(change(now));
      requireAsDecided(next, now);
      const section = /quorum \{.*?\n\}/s.exec(compile(next, "masked").corosyncConf)?.[0] ?? "";
      expect(section, what).toMatch(quorum);
      now = next;
    }
    expect(compile(now, "masked").corosyncConf).not.toContain("expected_votes");
  });
});
