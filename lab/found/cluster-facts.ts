import { readXml } from "@/compiler/xml-document/read-xml";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import type { LabHost } from "@/lab/lab";
import type { ClusterState } from "@/protocol/console-state";

/** What engine and console must agree on. Lists are sorted. */
export interface ClusterFacts {
  quorate: boolean | undefined;
  expectedVotes: number | undefined;
  votes: number | undefined;
  /** `name id` */
  nodes: string[];
  online: string[];
  /** In standby, or kept from taking groups. */
  paused: string[];
  web: string[];
  database: string[];
  promoted: string[];
  tokenMs: number | null;
  links: number;
}

export function shownFacts({ quorum, nodes, groups, timing, networks }: ClusterState): ClusterFacts {
  const named = (...states: string[]) =>
    Object.values(nodes)
      .filter(({ state }) => states.includes(state))
      .map(({ name }) => name)
      .sort();
  return {
    quorate: quorum?.quorate,
    expectedVotes: quorum?.expected,
    votes: quorum?.votes,
    nodes: Object.values(nodes)
      .map(({ name, nodeId }) => `${name} ${nodeId}`)
      .sort(),
    online: named("up", "paused"),
    paused: named("paused"),
    web: groups["web.shop"]?.state === "online" ? groups["web.shop"].nodes : [],
    database: groups.ms_db?.nodes.toSorted() ?? [],
    promoted: groups.ms_db?.promotedOn ?? [],
    tokenMs: timing.tokenMs,
    links: Object.keys(networks).length,
  };
}

/** Asked with Corosync's and Pacemaker's own programs, without the agent. */
export async function engineFacts(host: LabHost): Promise<ClusterFacts> {
  const quorum = (await host.exec(["corosync-quorumtool", "-s"])).stdout;
  const token = await host.run(["corosync-cmapctl", "-g", "runtime.config.totem.token"]);
  const links = await host.run(["corosync-cmapctl", "nodelist.node.0.ring"]);
  const monitor = readXml(await host.run(["crm_mon", "--output-as=xml"]));
  const nodes = find(monitor, "nodes").flatMap(childElements);
  const banned = find(monitor, "ban").map(({ attributes }) => attributes.get("node"));
  const running = (id: string, role: RegExp) =>
    namesOf(
      find(monitor, "resource")
        .filter(({ attributes }) => attributes.get("id") === id && role.test(attributes.get("role") ?? ""))
        .flatMap(childElements),
    );
  return {
    quorate: /^Quorate:\s+Yes/m.test(quorum),
    expectedVotes: Number(/^Expected votes:\s+(\d+)/m.exec(quorum)?.[1]),
    votes: Number(/^Total votes:\s+(\d+)/m.exec(quorum)?.[1]),
    nodes: nodes.map(({ attributes }) => `${attributes.get("name")} ${attributes.get("id")}`).sort(),
    online: namesOf(nodes.filter(({ attributes }) => attributes.get("online") === "true")),
    paused: namesOf(
      nodes.filter(
        ({ attributes }) => attributes.get("standby") === "true" || banned.includes(attributes.get("name")),
      ),
    ),
    web: running("web.app", /^Started$/),
    database: running("db", /(promoted|master|slave)$/i),
    promoted: running("db", /^(Promoted|Master)$/),
    tokenMs: Number(token.split("=")[1]),
    links: links.match(/ring\d_addr/g)?.length ?? 0,
  };
}

const find = (parent: XmlElement, name: string): XmlElement[] =>
  childElements(parent).flatMap((child) => (child.name === name ? [child] : find(child, name)));

const namesOf = (elements: XmlElement[]) =>
  elements.map(({ attributes }) => attributes.get("name") ?? "").sort();
