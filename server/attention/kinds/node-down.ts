import { phrase } from "@/protocol/phrase";
import { nodeRemedies } from "@/server/attention/node-remedies";
import type { FindTrouble } from "@/server/attention/situation";

/** Nodes that are down while others run. */
export const nodeDown: FindTrouble = (situation) =>
  situation.cluster.seenBy === null
    ? []
    : Object.values(situation.cluster.nodes)
        .filter(({ state }) => state === "down")
        .map((node) => ({
          kind: "node-down",
          level: "at-risk",
          about: { kind: "node", name: node.name },
          phrase: phrase("attention.node-down", { node: node.name }),
          causes: node.reason ? [node.reason] : [],
          since: node.since,
          lacks: [node.name],
          remedies: nodeRemedies(node, situation),
        }));
