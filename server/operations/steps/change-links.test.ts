import { describe, expect, it } from "vitest";
import { readMembers } from "@/compiler/adopt/corosync-members";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { applyNetworkEdit } from "@/compiler/editing/edit-networks";
import type { Definition } from "@/protocol/definition";
import type { NetworkEdit } from "@/protocol/network-edits";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { changeLinks } from "@/server/operations/steps/change-links";
import {
  type Answers,
  alpha,
  answering,
  confOf,
  failure,
  refusal,
  runWith,
} from "@/server/operations/testing/operation-scene";

const nodes = sampleDefinition.nodes;
const before = settleLinks({ networks: [] }, sampleDefinition);
const interfaces = nodes.map(({ name }, index) => ({
  node: name,
  adapter: "eth9",
  address: `203.0.113.${11 + index}`,
}));
const spare = {
  name: "Spare",
  description: "",
  enabled: true,
  role: "private" as const,
  subnet: "203.0.113.0/24",
  interfaces,
};
const wanted = (...edits: NetworkEdit[]) =>
  settleLinks(before, edits.reduce<Definition>(applyNetworkEdit, before));

/** Two nodes whose Corosync takes at a reload what stands in the file, as the real one does. */
function cluster(options: { broken?: string[]; away?: string; byHand?: string } = {}) {
  const files = new Map(nodes.map(({ serverId }) => [serverId, confOf(before)]));
  if (options.byHand) files.set(BETA, options.byHand);
  const addresses = (serverId: string) => {
    const nodeId = nodes.find((node) => node.serverId === serverId)?.nodeId;
    const rings =
      readMembers(files.get(serverId) ?? "").nodes.find((node) => node.nodeId === nodeId)?.rings ?? [];
    return rings.flatMap((address, link) => (address ? [{ link, address }] : []));
  };
  const live = new Map(nodes.map(({ serverId }) => [serverId, addresses(serverId)]));
  const connects = (address: string) => !options.broken?.some((start) => address.startsWith(start));
  const reloads: string[] = [];
  const answers: Answers = {
    "cluster.read-configuration": (server) => ({ corosyncConf: files.get(server), authkeyFingerprint: null }),
    "cluster.write-configuration": (server, { corosyncConf }) => void files.set(server, corosyncConf),
    "cluster.read-links": (server) => ({
      links: live.get(server)?.map(({ link, address }) => ({
        link,
        localAddress: address,
        peers: nodes
          .filter(({ serverId }) => serverId !== server)
          .map(({ nodeId }) => ({ nodeId, connected: connects(address), active: false })),
      })),
    }),
    "cluster.reload-corosync": () => {
      for (const { serverId } of nodes) {
        const had = live.get(serverId) ?? [];
        const now = addresses(serverId);
        const other = now.find(({ link, address }) =>
          had.some((old) => old.link === link && old.address !== address),
        );
        if (other) throw new Error("Corosync takes no other address under a number in use");
        const kept = now.filter(
          ({ link, address }) => connects(address) && had.some((old) => old.link === link),
        );
        if (kept.length === 0) throw new Error("the nodes lose each other");
        live.set(serverId, now);
      }
      reloads.push(
        addresses(ALPHA)
          .map(({ link, address }) => `${link}:${address}`)
          .join(" "),
      );
    },
    "cluster.wait-links": (server, { connected }) => {
      const missing = connected.filter(
        ({ link }) => !live.get(server)?.some((own) => own.link === link && connects(own.address)),
      );
      if (missing.length > 0) throw failure("link.not-connected", "not connected");
    },
  };
  const run = runWith(answering(answers), { isConnected: (server) => server !== options.away });
  return { reloads, files, change: (next: Definition) => changeLinks(run, before, next, alpha) };
}
const untouched = confOf(before);

describe("a change of the links of a running cluster", () => {
  it("adds new links before it removes old ones, and rolls back in the same way", async () => {
    const { reloads, files, change } = cluster();
    const putBack = await change(wanted({ type: "set-network", network: "Private", ...spare }));
    expect(reloads).toHaveLength(2);
    await putBack();
    expect(reloads).toHaveLength(4);
    expect([...files.values()]).toEqual(nodes.map(() => untouched));
  });

  it("that does not connect is rolled back on every node", async () => {
    const { files, change } = cluster({ broken: ["203.0.113"] });
    await expect(change(wanted({ type: "add-network", ...spare }))).rejects.toMatchObject(
      refusal("link.not-connected"),
    );
    expect([...files.values()]).toEqual(nodes.map(() => untouched));
  });

  it("is refused where nothing that stays joins the nodes, before anything is written", async () => {
    const [first] = before.networks.find(({ name }) => name === "Public")?.interfaces ?? [];
    const { reloads, change } = cluster({ broken: [first?.address.replace(/\d+$/, "") ?? ""] });
    await expect(change(wanted({ type: "remove-network", network: "Private" }))).rejects.toMatchObject(
      refusal("network.nodes-apart"),
    );
    expect(reloads).toEqual([]);
  });

  it("is refused while an agent is away, or where a file was changed by hand", async () => {
    const add = wanted({ type: "add-network", ...spare });
    const away = cluster({ away: BETA });
    await expect(away.change(add)).rejects.toMatchObject(refusal("network.agents-missing"));
    const byHand = cluster({ byHand: untouched.replace("token: 1000", "token: 2000") });
    await expect(byHand.change(add)).rejects.toMatchObject(refusal("network.conf-differs"));
    expect([...away.reloads, ...byHand.reloads]).toEqual([]);
  });
});
