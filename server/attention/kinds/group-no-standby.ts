import { applicationNames, mainGroupOf } from "@/protocol/application-service";
import { dataGapOf } from "@/protocol/data-gap";
import { phrase } from "@/protocol/phrase";
import { nodeRemedies } from "@/server/attention/node-remedies";
import { lackingNodes, obstacleCauses } from "@/server/attention/obstacle-causes";
import type { FindTrouble, Trouble } from "@/server/attention/situation";
import { isOptIn, type Obstacle, standbysOf } from "@/server/clusters/standbys";

/** This many groups with the same cause, or more, share one item. */
const TOGETHER_FROM = 4;

/** Running groups that no other node can take over now. */
export const groupNoStandby: FindTrouble = (situation) => {
  const { cluster, definition } = situation;
  if (definition.nodes.length < 2 || isOptIn(definition)) return [];
  // These have an item of their own for the whole cluster.
  if (cluster.maintenance || cluster.quorum?.quorate === false) return [];
  const alike = new Map<string, { owner: string; groups: string[]; unable: Obstacle[] }>();
  for (const group of Object.values(cluster.groups)) {
    const [owner, ...others] = group.nodes;
    if (owner === undefined || others.length > 0 || group.state === "failed") continue;
    const { able, unable } = standbysOf(group, cluster, definition);
    if (able.some((node) => !dataGapOf(cluster.dataGaps, group.name, node))) continue;
    // An administrator restricted the group to one node, or the data's own item says why no node has it.
    if (unable.every(({ why }) => why === "not-allowed")) continue;
    const key = JSON.stringify([owner, unable]);
    const known = alike.get(key) ?? { owner, groups: [], unable };
    known.groups.push(group.name);
    alike.set(key, known);
  }
  const applicationOf = applicationNames(cluster.applications);
  return [...alike.values()].flatMap(({ owner, groups: withParts, unable }) => {
    // An application's main group stands for its other parts.
    const listed = new Set(withParts);
    const groups = withParts.filter((group) => {
      const main = mainGroupOf(cluster, group);
      return main === group || !listed.has(main);
    });
    const item = (about: Trouble["about"], what: Trouble["phrase"]): Trouble => ({
      kind: "group-no-standby",
      level: "at-risk",
      about,
      since: null,
      phrase: what,
      causes: obstacleCauses(unable),
      lacks: lackingNodes(unable),
      remedies: unable.flatMap(({ node, why, resource }) => {
        if (why === "failed" && resource !== undefined) return [{ do: "clean" as const, resource, node }];
        const state = cluster.nodes[node];
        return state && why !== "not-allowed" ? nodeRemedies(state, situation) : [];
      }),
    });
    if (groups.length < TOGETHER_FROM)
      return groups.map((group) =>
        item({ kind: "group", name: group }, phrase("attention.group-no-standby", { group, owner })),
      );
    const params = { count: groups.length, owner };
    const applications = [...new Set(groups.flatMap((group) => applicationOf.get(group) ?? []))];
    return [
      { ...item({ kind: "node", name: owner }, phrase("attention.groups-no-standby", params)), applications },
    ];
  });
};
