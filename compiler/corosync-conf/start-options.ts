import { isOnIn, readSections, sectionsNamed, valueIn } from "@/compiler/corosync-conf/sections";
import type { Definition, NodeDefinition } from "@/protocol/definition";

const quorumOf = ({ foreignCorosyncConf }: Definition) =>
  sectionsNamed(readSections(foreignCorosyncConf ?? ""), "quorum")[0];

/** Options that exclude a new witness, and that Corosync only forgets when it restarts (votequorum_readconfig). */
export function optionsAgainstWitness(before: Definition, wanted: Definition): string[] {
  if (before.witness || !wanted.witness) return [];
  const quorum = quorumOf(before);
  return ["auto_tie_breaker", "last_man_standing", "allow_downscale"].filter((key) => isOnIn(quorum, key));
}

/** The nodes in an order for restarts: the one that wins a tie comes last, so that half of the nodes keep their quorum. */
export function tieBreakerLast(definition: Definition): NodeDefinition[] {
  const ids = definition.nodes.map(({ nodeId }) => nodeId);
  const said = valueIn(quorumOf(definition), "auto_tie_breaker_node") ?? "lowest";
  const winner = said === "highest" ? Math.max(...ids) : Number.parseInt(said, 10) || Math.min(...ids);
  return [...definition.nodes].sort((a, b) => Number(a.nodeId === winner) - Number(b.nodeId === winner));
}
