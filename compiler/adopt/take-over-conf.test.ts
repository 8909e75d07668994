import { describe, expect, it } from "vitest";
import { takeOverConf } from "@/compiler/adopt/take-over-conf";
import { foundServers } from "@/compiler/adopt/testing/found-pair";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { confOf, pairNetwork, serverIdOf } from "@/compiler/testing/definitions";
import { definitionSchema } from "@/protocol/definition";
import { problemOf } from "@/protocol/testing/problem-of";

const second = pairNetwork("private", "198.51.100", { role: "private", priority: 1, link: 1 });
const ours = definitionSchema.parse({
  name: "shop",
  nodes: ["alpha", "bravo"].map((name, index) => ({
    name,
    nodeId: index + 1,
    serverId: serverIdOf(index + 1),
  })),
  networks: [
    pairNetwork("public", "192.0.2", { priority: 2, link: 0 }),
    { ...second, interfaces: second.interfaces.map((each) => ({ ...each, adapter: "eth1" })) },
  ],
  timing: { tokenMs: 1000 },
  configuration: {},
});
const servers = foundServers("192.0.2", "198.51.100", "203.0.113");
const conf = confOf(ours);
const edited = (change: (text: string) => string) => takeOverConf(ours, change(conf), servers);

describe("a corosync.conf that was changed by hand", () => {
  it.each<[string, (text: string) => string]>([
    ["a value", (text) => text.replace("token: 1000", "token: 3000")],
    [
      "something we do not decide",
      (text) => text.replace("link_mode: passive", "link_mode: passive\n    max_messages: 30"),
    ],
    ["a link less", (text) => text.replaceAll(/ *ring1_addr.*\n/g, "")],
    [
      "a link more",
      (text) => text.replaceAll(/(ring1_addr: 198.51.100.(\d+))/g, "$1\n        ring2_addr: 203.0.113.$2"),
    ],
    ["a comment", (text) => `# mine\n${text}`],
  ])("is what the definition becomes, once taken over: %s", (_, change) => {
    const taken = edited(change);
    expect(confChanges("corosync.conf", confOf(taken), change(conf))).toEqual([]);
    expect(definitionSchema.parse(taken)).toEqual(taken);
  });

  it("keeps names and roles, and says what no longer carries", () => {
    const { networks } = edited((text) => text.replaceAll(/ *ring1_addr.*\n/g, ""));
    expect(networks).toMatchObject([
      { name: "public", role: "mixed", link: 0, priority: 1 },
      { name: "private", enabled: false, link: null, priority: 2 },
    ]);
  });

  it("is understood by the places of networks whose links were not numbered yet", () => {
    const older = { ...ours, networks: ours.networks.map((network) => ({ ...network, link: null })) };
    const taken = takeOverConf(older, conf.replace("token: 1000", "token: 3000"), servers);
    expect(taken.networks).toEqual(ours.networks);
  });

  it("with other nodes is not taken over", () => {
    const problem = problemOf(() => edited((text) => text.replace("nodeid: 2", "nodeid: 7")));
    expect(problem?.code).toBe("conf.other-members");
  });
});

describe("differences between two corosync.conf", () => {
  it("are listed value by value, with the numbers of nodes and links", () => {
    const changed = conf
      .replace("ring1_addr: 198.51.100.12", "ring1_addr: 198.51.100.99")
      .replace("token: 1000", "token: 3000")
      .replace("two_node: 1", "");
    expect(confChanges("corosync.conf", conf, changed)).toEqual([
      expect.objectContaining({
        what: "changed",
        field: "nodelist.node 2.ring1_addr",
        ours: "198.51.100.12",
        theirs: "198.51.100.99",
      }),
      expect.objectContaining({ what: "removed", field: "quorum.two_node", ours: "1", theirs: null }),
      expect.objectContaining({ what: "changed", field: "totem.token", ours: "1000", theirs: "3000" }),
    ]);
    expect(confChanges("corosync.conf", conf, conf.replaceAll("    ", "\t"))).toEqual([]);
  });
});
