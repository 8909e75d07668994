import type { AttentionRemedy } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import { isVoting } from "@/protocol/voting";
import { waitsForAll } from "@/protocol/waits-for-all";
import { nodeRemedies } from "@/server/attention/node-remedies";
import type { FindTrouble, Situation } from "@/server/attention/situation";

export const quorumLost: FindTrouble = (situation) => {
  const { cluster } = situation;
  if (cluster.quorum?.quorate !== false || cluster.state === "partitioned") return [];
  const about = { kind: "cluster", name: cluster.name } as const;
  const away = Object.values(cluster.nodes).filter(({ state }) => !isVoting(state));
  const nodes = away.map(({ name }) => name).join(", ");
  const item = {
    kind: "quorum-lost",
    level: "down",
    about,
    since: cluster.since,
    isClusterWide: true,
  } as const;
  const remedies = away.flatMap((node) => nodeRemedies(node, situation));
  if (waitsForAll(cluster.quorum) && away.length > 0)
    return [
      {
        ...item,
        phrase: phrase("attention.waits-for-all", { cluster: cluster.name, nodes }),
        causes: [phrase("attention.waits-for-all-cure", { nodes })],
        remedies: [...remedies, ...confirmable(away, remedies)],
      },
    ];
  const { votes, expected } = cluster.quorum;
  const needed = cluster.quorum.needed ?? Math.floor(expected / 2) + 1;
  return [
    {
      ...item,
      phrase: phrase("attention.quorum-lost", { cluster: cluster.name, votes, needed }),
      causes: away.length > 0 ? [phrase("attention.quorum-cure", { nodes })] : [],
      remedies,
    },
  ];
};

/** The last resort for nodes that cannot be started: a person confirms that they are off. */
const confirmable = (
  away: readonly Situation["cluster"]["nodes"][string][],
  remedies: readonly AttentionRemedy[],
): AttentionRemedy[] =>
  away
    .filter(({ name, agent }) => agent !== "connected" && !remedies.some((each) => isConfirmOf(each, name)))
    .map(({ name }) => ({ do: "confirm-off", node: name }));

const isConfirmOf = (remedy: AttentionRemedy, node: string) =>
  remedy.do === "confirm-off" && remedy.node === node;
