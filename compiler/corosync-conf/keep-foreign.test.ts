import { describe, expect, it } from "vitest";
import { afterCompiling } from "@/compiler/compile";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { timingOf, withTiming } from "@/compiler/corosync-conf/timing-values";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { confOf, pairNetwork, serverIdOf } from "@/compiler/testing/definitions";
import { type Definition, definitionSchema } from "@/protocol/definition";
import { timingSchema } from "@/protocol/timing";
import { profileTiming } from "@/protocol/timing-profile";

/** As an administrator wrote it: no section for a link, names of his own, a comment. */
const byHand = `# by hand
totem {
  version: 2
  cluster_name: shop
  max_messages: 20
}
nodelist {
  node {
    ring0_addr: alpha-private
    ring1_addr: 192.0.2.11
    name: alpha
    nodeid: 1
    quorum_votes: 1
  }
  node {
    ring0_addr: bravo-private
    ring1_addr: 192.0.2.12
    name: bravo
    nodeid: 2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
`;
const adopted = definitionSchema.parse({
  name: "shop",
  nodes: ["alpha", "bravo"].map((name, index) => ({
    name,
    nodeId: index + 1,
    serverId: serverIdOf(index + 1),
  })),
  networks: [
    pairNetwork("link0", "198.51.100", { priority: 1, link: 0 }),
    pairNetwork("link1", "192.0.2", { priority: 2, link: 1 }),
  ],
  timing: { tokenMs: 3000 },
  configuration: {},
  foreignCorosyncConf: byHand,
});
const compiledWith = (wanted: Definition) => confOf(settleLinks(adopted, wanted));

describe("a corosync.conf made elsewhere", () => {
  it("is left as it is, to the letter, while nothing of ours differs", () => {
    expect(confOf(adopted)).toBe(byHand);
  });

  it("gets a new network's link beside its own, and the order among them", () => {
    const networks = [...adopted.networks, pairNetwork("third", "203.0.113", { priority: 3 })];
    const conf = compiledWith({ ...adopted, networks });
    expect(conf).toContain("ring0_addr: alpha-private");
    expect(conf).toContain("ring2_addr: 203.0.113.11");
    expect(conf).toContain("max_messages: 20");
    expect(conf.match(/knet_link_priority: \d+/g)).toHaveLength(3);
  });

  it("gives a new link the ping times of the others", () => {
    const safe = withTiming(adopted, profileTiming("lan-safe", 2));
    const networks = [...safe.networks, pairNetwork("third", "203.0.113", { priority: 3 })];
    expect(compiledWith({ ...safe, networks }).match(/knet_ping_timeout: 1200/g)).toHaveLength(3);
  });

  it("gets the order of links only when that changes", () => {
    const swapped = adopted.networks.map((each, index) => ({ ...each, priority: 2 - index }));
    expect(compiledWith({ ...adopted, networks: swapped })).toMatch(
      /linknumber: 0\s+knet_link_priority: 15[\s\S]*linknumber: 1\s+knet_link_priority: 16/,
    );
  });

  it("loses a removed network's link, with what was said of it", () => {
    const swapped = adopted.networks.map((each, index) => ({ ...each, priority: 2 - index }));
    const sorted = afterCompiling(settleLinks(adopted, { ...adopted, networks: swapped }));
    const conf = confOf({ ...sorted, networks: sorted.networks.slice(1) });
    expect(conf).not.toContain("ring0_addr");
    expect(conf).not.toContain("linknumber: 0");
    expect(conf).toContain("ring1_addr: 192.0.2.12");
  });

  it("keeps its maker's timing until it is changed here, and then gets each value once", () => {
    const ofMaker = byHand.replace("max_messages: 20", "max_messages: 20\n  token: 5000\n  consensus: 7000");
    const theirs = { ...adopted, foreignCorosyncConf: ofMaker };
    expect(timingOf(theirs)).toEqual(timingSchema.parse({ tokenMs: 5000, consensusMs: 7000 }));
    // An old definition knows less of it than the file.
    expect(confOf({ ...theirs, timing: timingSchema.parse({ tokenMs: 3000 }) })).toBe(ofMaker);
    expect(withTiming(theirs, timingOf(theirs))).toBe(theirs);
    const fast = withTiming(theirs, profileTiming("lan-fast", 2));
    const conf = confOf(fast);
    expect(timingOf({ ...fast, foreignCorosyncConf: conf })).toEqual(profileTiming("lan-fast", 2));
    expect(conf.match(/ token: \d+/g)).toEqual([" token: 300"]);
    expect(conf.match(/consensus: \d+/g)).toEqual(["consensus: 150"]);
    expect(conf.match(/knet_ping_timeout: 600/g)).toHaveLength(2);
    expect(conf).toContain("max_messages: 20");
    const safe = confOf(withTiming(fast, profileTiming("lan-safe", 2)));
    expect(safe).toContain("consensus: 200");
    expect(safe).not.toMatch(/coefficient/);
    expect(confOf(withTiming(fast, profileTiming("cloud", 2)))).not.toContain("knet_ping");
    expect(timingOf({ ...fast, foreignCorosyncConf: safe })).toEqual(profileTiming("lan-safe", 2));
  });

  it("gets only the token's values over UDP, which has no pings and one link", () => {
    const overUdp = byHand.replace("version: 2", "version: 2\n  transport: udpu");
    const fast = withTiming({ ...adopted, foreignCorosyncConf: overUdp }, profileTiming("lan-fast", 2));
    const conf = confOf(fast);
    expect(conf).toMatch(/token: 300\n/);
    expect(conf).toMatch(/consensus: 150\n/);
    expect(conf).not.toMatch(/interface|knet|link_mode/);
    expect(withTiming(fast, profileTiming("lan-fast", 2))).toBe(fast);
  });

  it("keeps the numbers of its nodes, with their gaps, and gives none where it has none", () => {
    const gap = byHand.replace("nodeid: 2", "nodeid: 7");
    const [alpha, bravo] = adopted.nodes as [Definition["nodes"][number], Definition["nodes"][number]];
    const numbered = { ...adopted, foreignCorosyncConf: gap, nodes: [alpha, { ...bravo, nodeId: 7 }] };
    expect(confOf(numbered)).toBe(gap);
    const without = { ...adopted, foreignCorosyncConf: byHand.replace(/ *nodeid: \d\n/g, "") };
    expect(confOf(without)).toBe(without.foreignCorosyncConf);
    expect(confOf({ ...without, nodes: [bravo] })).not.toMatch(/nodeid|alpha/);
  });

  describe("that says how many votes there are", () => {
    const counted = {
      ...adopted,
      foreignCorosyncConf: byHand.replace("two_node: 1", "expected_votes: 2\n  two_node: 1"),
    };
    const charlie = { ...adopted.nodes[0], name: "charlie", nodeId: 3 } as Definition["nodes"][number];
    const grown = { ...counted, nodes: [...counted.nodes, charlie] };
    const witness = { serverId: charlie.serverId, address: "192.0.2.99" };

    it("keeps them while the same nodes vote", () => {
      expect(confOf(counted)).toBe(counted.foreignCorosyncConf);
    });

    it("leaves counting to Corosync once a node comes or goes, or another takes its place", () => {
      expect(confOf(grown)).not.toMatch(/expected_votes|two_node/);
      const [alpha] = counted.nodes;
      if (!alpha) throw new Error("no alpha");
      expect(confOf({ ...counted, nodes: [alpha] })).not.toMatch(/expected_votes|two_node/);
      expect(confOf({ ...counted, nodes: [alpha, charlie] })).toMatch(/quorum \{[^}]*two_node: 1/);
      expect(confOf({ ...counted, nodes: [alpha, charlie] })).not.toMatch(/expected_votes/);
    });

    it("leaves it to Corosync with a witness, and with none any more; what forbids a device goes", () => {
      const strict = counted.foreignCorosyncConf.replace(
        "two_node: 1",
        "last_man_standing: 1\n  auto_tie_breaker: 1",
      );
      const witnessed = afterCompiling({ ...counted, foreignCorosyncConf: strict, witness });
      expect(witnessed.foreignCorosyncConf).toContain("algorithm: ffsplit");
      expect(witnessed.foreignCorosyncConf).not.toMatch(/expected_votes|last_man|auto_tie|two_node/);
      const stale =
        witnessed.foreignCorosyncConf?.replace("quorum {", "quorum {\n    expected_votes: 3") ?? "";
      const without = confOf(withoutWitness({ ...witnessed, foreignCorosyncConf: stale }));
      expect(without).toContain("two_node: 1");
      expect(without).not.toMatch(/expected_votes|device/);
    });

    it("gives a device of its maker that keeps the last node going one vote less than there are nodes", () => {
      const lms =
        "expected_votes: 3\n  device {\n    model: net\n    votes: 1\n    net {\n      algorithm: lms\n    }\n  }";
      const theirs = { ...grown, foreignCorosyncConf: byHand.replace("two_node: 1", lms) };
      expect(confOf(theirs)).toMatch(/votes: 2\n\s+net/);
      expect(confOf(theirs)).not.toContain("expected_votes");
    });
  });

  it("does not bring back addresses that stood under a number before", () => {
    const without = afterCompiling({ ...adopted, networks: adopted.networks.slice(1) });
    const again = settleLinks(without, {
      ...without,
      networks: [...without.networks, pairNetwork("other", "203.0.113", { priority: 1 })],
    });
    expect(confOf(again)).toContain("ring0_addr: 203.0.113.11");
  });
});
