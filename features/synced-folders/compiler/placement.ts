import { writeXml } from "@/compiler/xml-document/write-xml";
import { PLACEMENT_PREFIX, type Placement } from "@/features/synced-folders/protocol";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

/** No node has this attribute. Its value in a rule notes since when a node is behind, and where its files came from. */
const NOTE = "understudy-behind";

export interface GroupPlacement {
  group: string;
  placement: Placement;
}

/**
 * The constraint that bars the group from all but the current nodes, also from nodes that join later. It names the group by a
 * pattern, so that deleting or renaming the group cannot make the CIB invalid.
 */
export function placementXml(
  id: string,
  { group, placement: { active, current, behind } }: GroupPlacement,
): string {
  const name = PLACEMENT_PREFIX + id;
  const rule = (suffix: string, conditions: [attribute: string, operation: string, value: string][]) => ({
    name: "rule",
    attributes: Object.entries({ id: `${name}.${suffix}`, score: "-INFINITY" }),
    content: conditions.map(([attribute, operation, value], i) => ({
      name: "expression",
      attributes: Object.entries({ id: `${name}.${suffix}.${i}`, attribute, operation, value }),
      content: [],
    })),
  });
  return writeXml({
    name: "rsc_location",
    attributes: Object.entries({ id: name, "rsc-pattern": `^${group.replaceAll(".", "[.]")}$` }),
    content: [
      rule(
        "current",
        [active, ...current].map((node) => ["#uname", "ne", node]),
      ),
      ...behind.map(({ node, since, source }, i) =>
        rule(`behind-${i}`, [
          ["#uname", "eq", node],
          [NOTE, "ne", `since=${since ?? ""} source=${source ?? ""}`],
        ]),
      ),
    ],
  });
}

/** By the folder's id. */
export function placementsIn({
  constraints = [],
}: Pick<Definition["configuration"], "constraints">): Map<string, GroupPlacement> {
  return new Map(
    constraints.flatMap((each) => {
      if (each.element !== "rsc_location" || !each.id.startsWith(PLACEMENT_PREFIX)) return [];
      const found = parsePlacement(each);
      return found ? [[each.id.slice(PLACEMENT_PREFIX.length), found] as const] : [];
    }),
  );
}

function parsePlacement({ resourcePattern = "", rules }: Location): GroupPlacement | null {
  const [[active, ...current] = [], ...notes] = rules.map((rule) =>
    isNative(rule)
      ? []
      : rule.conditions.flatMap((each) => (each.element === "expression" ? (each.value ?? []) : [])),
  );
  if (!active) return null;
  const behind = notes.map(([node = "", note = ""]) => {
    const [, since, source] = /^since=(\d*) source=(.*)$/.exec(note) ?? [];
    return { node, since: since ? Number(since) : null, source: source || null };
  });
  return { group: resourcePattern.replace(/[$^[\]]/g, ""), placement: { active, current, behind } };
}
