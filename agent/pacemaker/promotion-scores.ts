import { childNamed, childrenNamed, descendants, type XmlElement } from "@/agent/pacemaker/xml";
import { scoreNumber } from "@/compiler/score";
import { withoutInstance } from "@/protocol/clone-instance";
import type { PromotionScore } from "@/protocol/cluster-view";

const PREFIX = "master-";

/** The node attributes `master-RESOURCE`. A transient one overrides a permanent one, as in the scheduler. */
export function promotionScores(cib: XmlElement): PromotionScore[] {
  const nodes = childNamed(childNamed(cib, "configuration"), "nodes");
  const status = childNamed(cib, "status");
  const holders = [
    ...(nodes ? childrenNamed(nodes, "node") : []).map((node) => ({ node, attributes: node })),
    ...(status ? childrenNamed(status, "node_state") : []).map((node) => ({
      node,
      attributes: childNamed(node, "transient_attributes"),
    })),
  ];
  const scores = new Map<string, PromotionScore>();
  for (const { node: holder, attributes } of holders) {
    const node = holder.attributes.uname;
    if (!node || !attributes) continue;
    for (const pair of descendants(attributes)) {
      const { name, value } = pair.attributes;
      if (pair.name !== "nvpair" || !name?.startsWith(PREFIX) || value === undefined) continue;
      const resource = withoutInstance(name.slice(PREFIX.length));
      scores.set(`${resource} ${node}`, { resource, node, score: scoreOf(value) });
    }
  }
  return [...scores.values()];
}

const scoreOf = (text: string): number =>
  text.endsWith("INFINITY")
    ? scoreNumber(text.startsWith("-") ? "-INFINITY" : "INFINITY")
    : Number.parseInt(text, 10) || 0;
