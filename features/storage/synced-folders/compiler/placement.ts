import { writeXml } from "@/compiler/xml-document/write-xml";
import { PLACEMENT_PREFIX, type Placement } from "@/features/storage/synced-folders/protocol";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

const NOTE = /^behind=(\S+) since=(\d*) source=(\S*)$/;
const MOUNT_BAR = "-unmounted";
const UNFETCHED = "unfetched=";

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
  { group, placement: { active, current, behind, unfetched = [] } }: GroupPlacement,
): string {
  const name = PLACEMENT_PREFIX + id;
  // Pacemaker 3 allows one rule. Notes are conditions that are always true, because no node has such a name.
  const notes = [
    ...behind.map(({ node, since, source }) => `behind=${node} since=${since ?? ""} source=${source ?? ""}`),
    ...unfetched.map((node) => UNFETCHED + node),
  ];
  return banXml(
    name,
    group,
    [active, ...current, ...notes].map((value) => ({ attribute: "#uname", operation: "ne", value })),
  );
}

/** Names a constraint and its node attribute, with which a node that lacks the folder's file system bars itself. */
export const mountBarOf = (id: string): string => PLACEMENT_PREFIX + id + MOUNT_BAR;

/** It compares no value, so older agents do not take it for a placement. */
export const mountBarXml = (id: string, group: string): string =>
  banXml(mountBarOf(id), group, [{ attribute: mountBarOf(id), operation: "defined" }]);

/** The group of each, by the folder's id. */
export const mountBarsIn = ({
  constraints = [],
}: Pick<Definition["configuration"], "constraints">): Map<string, string> =>
  new Map(
    constraints.flatMap((each) =>
      each.element === "rsc_location" && each.id.startsWith(PLACEMENT_PREFIX) && each.id.endsWith(MOUNT_BAR)
        ? [
            [
              each.id.slice(PLACEMENT_PREFIX.length, -MOUNT_BAR.length),
              groupOf(each.resourcePattern),
            ] as const,
          ]
        : [],
    ),
  );

const groupOf = (pattern = ""): string => pattern.replace(/[$^[\]]/g, "");

function banXml(name: string, group: string, expressions: Record<string, string>[]): string {
  const conditions = expressions.map((expression, i) => ({
    name: "expression",
    attributes: Object.entries({ id: `${name}.${i}`, ...expression }),
    content: [],
  }));
  return writeXml({
    name: "rsc_location",
    attributes: Object.entries({ id: name, "rsc-pattern": `^${group.replaceAll(".", "[.]")}$` }),
    content: [
      {
        name: "rule",
        attributes: Object.entries({ id: `${name}.rule`, score: "-INFINITY" }),
        content: conditions,
      },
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

function parsePlacement({ resourcePattern, rules }: Location): GroupPlacement | null {
  const values = rules
    .flatMap((rule) => (isNative(rule) ? [] : rule.conditions))
    .flatMap((each) => (each.element === "expression" ? (each.value ?? []) : []));
  const [active, ...current] = values.filter((value) => !NOTE.test(value) && !value.startsWith(UNFETCHED));
  if (!active) return null;
  const behind = values.flatMap((value) => {
    const [, node, since, source] = NOTE.exec(value) ?? [];
    return node ? [{ node, since: since ? Number(since) : null, source: source || null }] : [];
  });
  const unfetched = values.flatMap((value) =>
    value.startsWith(UNFETCHED) ? value.slice(UNFETCHED.length) : [],
  );
  return {
    group: groupOf(resourcePattern),
    placement: { active, current, behind, ...(unfetched.length > 0 && { unfetched }) },
  };
}
