import { groupsOf } from "@/compiler/editing/cluster-objects";
import { CLUSTER_OPTIONS_SET } from "@/compiler/editing/cluster-properties";
import type { FeatureEditors } from "@/compiler/editing/feature-decisions";
import { changePrimitive, changeResource } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { requireNone } from "@/compiler/field-problems";
import {
  capacityOf,
  countsNeeds,
  fitsInto,
  hasNeeds,
  rankedGroups,
  STRATEGY_OPTION,
  utilizationOf,
} from "@/features/planning/compiler/read-priorities";
import {
  type Amounts,
  capacityOption,
  measures,
  utilizationNames,
} from "@/features/planning/protocol-priorities";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

export const withCapacity: FeatureEditors["set-capacity"] = (definition, { node, capacity }) => {
  if (!definition.nodes.some(({ name }) => name === node)) requireNone({ node: "node.unknown" });
  return measures.reduce(
    (before, each) =>
      withOption(before, capacityOption(utilizationNames[each], node), String(capacity[each])),
    definition,
  );
};

/** The first member gets all needs, so that a group without room stops as a whole and leaves no address behind. */
export const withPriority: FeatureEditors["set-priority"] = (definition, { group, priority, needs }) => {
  const members = rankedGroups(definition).find(({ name }) => name === group)?.resources ?? [];
  if (members.length === 0) requireNone({ group: "group.unknown" });
  if (hasNeeds({ needs })) requireCountable(definition, group, needs);
  let after = changeResource(definition, group, (resource) => ({
    ...resource,
    metaAttributes: withValue(resource.metaAttributes, `${group}.meta`, "priority", textOf(priority)),
  }));
  for (const [index, { name }] of members.entries())
    after = changePrimitive(after, name, (primitive) => ({
      ...primitive,
      utilization: measures.reduce(
        (sets, each) =>
          withValue(sets, `${name}.needs`, utilizationNames[each], index === 0 ? textOf(needs[each]) : null),
        primitive.utilization,
      ),
    }));
  return hasNeeds({ needs }) && !countsNeeds(after)
    ? withOption(after, STRATEGY_OPTION, "utilization")
    : after;
};

const textOf = (amount: number): string | null => (amount === 0 ? null : String(amount));

/** Refuses needs that would stop this group or another one although all nodes are up. */
function requireCountable(definition: Definition, group: string, needs: Amounts): void {
  if (!definition.nodes.some(({ name }) => fitsInto(needs, capacityOf(definition, name))))
    throw problemError({
      code: "priority.fits-nowhere",
      params: { group },
      detail: { fields: { needs: "value.too-large" } },
    });
  if (countsNeeds(definition)) return;
  const own: string[] = Object.values(utilizationNames);
  for (const { name: resource } of groupsOf(definition).flatMap(({ resources }) => resources)) {
    const attribute = Object.keys(utilizationOf(definition, resource)).find((name) => !own.includes(name));
    if (attribute)
      throw problemError({
        code: "priority.foreign-needs",
        params: { resource, attribute, option: STRATEGY_OPTION },
      });
  }
}

function withOption(definition: Definition, name: string, value: string): Definition {
  const { configuration } = definition;
  const clusterOptions = withValue(configuration.clusterOptions ?? [], CLUSTER_OPTIONS_SET, name, value);
  return { ...definition, configuration: { ...configuration, clusterOptions } };
}
