import { findResource } from "@/compiler/editing/find-resource";
import { valuesOf } from "@/compiler/editing/name-values";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import { drbdResources } from "@/features/storage/replicated-disks/model/drbd-resources";
import { type Constraint, type Location, locationSchema } from "@/protocol/cib-model/constraints";
import type { Definition } from "@/protocol/definition";

const NO_COPY = "no-copy.";

const isBanOf = (each: Constraint, clone: string): each is Location =>
  each.element === "rsc_location" && each.resource === clone && each.id.startsWith(NO_COPY);

/** Nodes that joined after the disk was made, and have no copy of it. */
export const nodesWithoutCopy = ({ configuration }: Definition, clone: string): string[] =>
  (configuration.constraints ?? []).flatMap((each) => (isBanOf(each, clone) && each.node) || []);

/** null: as many as there are nodes. */
export const instancesOf = (definition: Definition, clone: string): number | null =>
  Number(valuesOf(findResource(definition, clone)?.metaAttributes ?? [])["clone-max"]) || null;

/** Bans the clone from exactly these nodes. Its groups follow the clone, so they need no ban of their own. */
export function withoutCopyOn(definition: Definition, clone: string, nodes: readonly string[]): Definition {
  const banned = nodesWithoutCopy(definition, clone);
  const added = nodes.filter((node) => !banned.includes(node));
  if (added.length === 0 && banned.length === nodes.length) return definition;
  const ban = (node: string) =>
    locationSchema.parse({
      element: "rsc_location",
      id: `${NO_COPY}${clone}.${node}`,
      resource: clone,
      node,
      score: "-INFINITY",
      resourceDiscovery: "never",
    });
  return withConfiguration(definition, ({ resources, constraints }) => ({
    resources,
    constraints: [
      ...constraints.filter((each) => !isBanOf(each, clone) || nodes.includes(each.node ?? "")),
      ...added.map(ban),
    ],
  }));
}

/**
 * Keeps DRBD off the nodes that have no copy. A new node is banned. Which nodes have a copy is a fact (L7): no edit or earlier
 * revision adds such a ban, and one ends only while the disk has room for another copy.
 */
export const disksOnNodes = (before: Definition, after: Definition): Definition =>
  drbdResources(after).reduce((definition, { drbd, clone }) => {
    const old = drbdResources(before).find((each) => each.drbd === drbd);
    if (!old) return definition;
    const nodes = after.nodes.map(({ name }) => name);
    const isNew = (node: string) => !before.nodes.some(({ name }) => name === node);
    const [was, is] = [nodesWithoutCopy(before, old.clone), nodesWithoutCopy(after, clone)];
    const lacking = nodes.filter((node) => isNew(node) || was.includes(node));
    const wanted = lacking.filter((node) => isNew(node) || is.includes(node));
    const hasRoom = nodes.length - wanted.length <= (instancesOf(after, clone) ?? nodes.length);
    return withoutCopyOn(definition, clone, hasRoom ? wanted : lacking);
  }, after);
