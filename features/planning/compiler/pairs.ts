import { perObject } from "@/common/remember";
import { type GroupObject, groupsOf, objectsByName } from "@/compiler/editing/cluster-objects";
import type { FeatureEditors } from "@/compiler/editing/feature-decisions";
import { allowedNodesOf, groupRulesOf, runsOnOneNode, tyingRules } from "@/compiler/editing/group-rules";
import { requireNone } from "@/compiler/field-problems";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Tag } from "@/protocol/cib-model/tags";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** A pair is a tag in the CIB, so it follows renames, revisions and exports. */
const TAG_PREFIX = "mutual-standby.";

export type Pair = readonly [GroupObject, GroupObject];

const pairTags = ({ configuration }: Definition): Tag[] =>
  (configuration.tags ?? []).filter((tag): tag is Tag => !isNative(tag) && tag.id.startsWith(TAG_PREFIX));

export const pairsOf = (definition: Definition): Pair[] =>
  pairTags(definition).flatMap(({ objects }) => {
    const [one, other] = objects.map((id) =>
      typeof id === "string" ? objectsByName(definition).groups.get(id) : undefined,
    );
    return one && other ? [[one, other] as const] : [];
  });

export const homesOf = (pair: Pair): string[] => [
  ...new Set(pair.flatMap(({ preferredOwners }) => preferredOwners.slice(0, 1))),
];

/** By group. Of several pairs, the first counts. */
const partnersOf = perObject(
  (definition: Definition) =>
    new Map(
      pairsOf(definition)
        .flatMap(([one, other]) => [[one.name, other.name] as const, [other.name, one.name] as const])
        .filter(([one, other]) => one !== other)
        .reverse(),
    ),
);

export const partnerFields = (definition: Definition, group: string): object => ({
  standbyPartner: partnersOf(definition).get(group),
});

/** Earlier pairs of both groups end. */
export const withPartner: FeatureEditors["set-standby-partner"] = (definition, { group, partner }) => {
  requireMovable(definition, "group", group);
  if (partner !== null) requireMovable(definition, "partner", partner);
  if (partner === group) requireNone({ partner: "partner.same" });
  const ended: unknown[] = pairTags(definition).filter(({ objects }) =>
    objects.some((id) => id === group || id === partner),
  );
  const tags = (definition.configuration.tags ?? []).filter((tag) => !ended.includes(tag));
  const number =
    1 + Math.max(0, ...pairTags(definition).map(({ id }) => Number(id.slice(TAG_PREFIX.length)) || 0));
  if (partner !== null) tags.push({ id: `${TAG_PREFIX}${number}`, objects: [group, partner] });
  return { ...definition, configuration: { ...definition.configuration, tags } };
};

function requireMovable(definition: Definition, field: string, name: string): void {
  const group = groupsOf(definition).find((each) => each.name === name);
  if (!group) requireNone({ [field]: "group.unknown" });
  else if (group.resources.length === 0) requireNone({ [field]: "group.without-resources" });
  else if (!runsOnOneNode(group)) requireNone({ [field]: "group.not-moving" });
}

const apartRulesOf = perObject((definition: Definition) =>
  groupRulesOf(definition).filter(({ kind, isMandatory }) => kind === "apart" && isMandatory),
);

/** Rules that keep the two groups from running apart, or from standing by for each other. */
export function conflictsOfPair(definition: Definition, pair: Pair): Phrase[] {
  const names = { one: pair[0].name, other: pair[1].name };
  const ties = tyingRules(definition, names.one, names.other);
  return [
    ...(homesOf(pair).length < 2 ? [phrase("conflict.pair-homes", names)] : []),
    ...(ties ? [phrase("conflict.pair-together", { ...names, rules: ties.join(", ") })] : []),
    ...apartRulesOf(definition)
      .filter(({ from, to }) => pair.every(({ name }) => name === from.group || name === to.group))
      .map(({ id }) => phrase("conflict.pair-apart", { ...names, rule: id })),
    ...pair.flatMap((group) =>
      homesOf(pair)
        .filter((node) => !allowedNodesOf(definition, group).includes(node))
        .map((node) => phrase("conflict.pair-banned", { ...names, group: group.name, node })),
    ),
  ];
}

export const pairConflicts = (definition: Definition): Phrase[] =>
  pairsOf(definition).flatMap((pair) => conflictsOfPair(definition, pair));
