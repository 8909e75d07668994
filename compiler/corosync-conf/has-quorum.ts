import { readMembers } from "@/compiler/adopt/corosync-members";
import { compile } from "@/compiler/compile";
import { engineVotes, votesOfNode } from "@/compiler/corosync-conf/engine-votes";
import {
  type ConfSection,
  isOnIn,
  nodeSections,
  readSections,
  sectionsNamed,
  valueIn,
} from "@/compiler/corosync-conf/sections";
import type { Definition } from "@/protocol/definition";

/**
 * Whether the `running` nodes keep quorum, by calculate_quorum and are_we_quorate in Corosync's exec/votequorum.c.
 * Errs towards no with `last_man_standing` and `allow_downscale`, whose result depends on the cluster's past.
 */
export function hasQuorum(definition: Definition, running: readonly string[], witnessVotes = false): boolean {
  const { corosyncConf } = compile(definition, "masked");
  const conf = readSections(corosyncConf);
  const [quorum] = sectionsNamed(conf, "quorum");
  const sections = nodeSections(conf);
  const ids = readMembers(corosyncConf, definition.nodes).nodes.map(({ nodeId }) => nodeId);
  const members = definition.nodes.filter(({ name }) => running.includes(name)).map(({ nodeId }) => nodeId);
  const { total, expected, device } = engineVotes(conf);
  const votes = members.reduce(
    (sum, id) => sum + votesOfNode(sections[ids.indexOf(id)]),
    witnessVotes ? device : 0,
  );
  const half = Math.max(total, expected ?? 0) / 2;
  if (votes > half) return true;
  if (isOnIn(quorum, "auto_tie_breaker")) return votes === half && members.includes(tieBreaker(quorum, ids));
  return isOnIn(quorum, "two_node") && ids.length === 2 && votes > 0;
}

/** Of a list of ids, only the first is certain to win. */
function tieBreaker(quorum: ConfSection | undefined, ids: number[]): number {
  const rule = valueIn(quorum, "auto_tie_breaker_node") ?? "lowest";
  if (rule === "lowest") return Math.min(...ids);
  return rule === "highest" ? Math.max(...ids) : Number.parseInt(rule, 10);
}
