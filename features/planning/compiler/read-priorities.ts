import { perObject } from "@/common/remember";
import { clusterOptionsOf, type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { valuesOf } from "@/compiler/editing/name-values";
import { findSubject, metaOf } from "@/compiler/why/subject";
import {
  type Amounts,
  capacityAttributes,
  measures,
  PRIORITY_MAX,
  utilizationNames,
} from "@/features/planning/protocol-priorities";
import type { Definition } from "@/protocol/definition";

export interface RankedGroup extends GroupObject {
  priority: number;
  needs: Amounts;
}

/** Groups that can have a priority and needs, the most important first. */
export const rankedGroups = perObject((definition: Definition): readonly RankedGroup[] =>
  groupsOf(definition)
    .filter(({ kind, resources }) => kind !== "bundle" && resources.length > 0)
    .map((group) => ranked(definition, group))
    .sort((a, b) => b.priority - a.priority),
);

export const rankedByName = perObject(
  (definition: Definition): ReadonlyMap<string, RankedGroup> =>
    new Map(rankedGroups(definition).map((group) => [group.name, group])),
);

function ranked(definition: Definition, group: GroupObject): RankedGroup {
  const subject = findSubject(definition.configuration, group.name);
  const priority = (subject && metaOf(definition.configuration, subject, "priority")) ?? "";
  return {
    ...group,
    priority: Number(priority.replace(/INFINITY/i, String(PRIORITY_MAX))) || 0,
    needs: sumOf(group.resources.map(({ name }) => utilizationOf(definition, name))),
  };
}

export function utilizationOf({ configuration }: Definition, resource: string): Record<string, string> {
  const found = findSubject(configuration, resource)?.chain.find(({ id }) => id === resource);
  return found?.element === "primitive" ? valuesOf(found.utilization) : {};
}

/** null: no node has a capacity. */
export function capacityOf(definition: Definition, node: string): Amounts | null {
  const attributes = capacityAttributes(clusterOptionsOf(definition), node);
  return Object.keys(attributes).length === 0 ? null : sumOf([attributes]);
}

function sumOf(attributes: readonly Record<string, string>[]): Amounts {
  const sum = (name: string) => attributes.reduce((all, each) => all + (Number(each[name]) || 0), 0);
  return { memoryMib: sum(utilizationNames.memoryMib), cpuPercent: sum(utilizationNames.cpuPercent) };
}

export const hasNeeds = ({ needs }: { needs: Amounts }): boolean => measures.some((each) => needs[each] > 0);

export const fitsInto = (needs: Amounts, capacity: Amounts | null): boolean =>
  measures.every((each) => needs[each] <= (capacity?.[each] ?? 0));

export const STRATEGY_OPTION = "placement-strategy";

/** With its default strategy, Pacemaker ignores needs and capacities. */
export const countsNeeds = (definition: Definition): boolean =>
  (clusterOptionsOf(definition)[STRATEGY_OPTION] ?? "default") !== "default";

export function priorityFields(definition: Definition, group: string): object {
  const { priority, needs } = rankedByName(definition).get(group) ?? {};
  return { priority, needs };
}
