import { isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { claimedTwice } from "@/compiler/safety/claimed-twice";
import type { Danger } from "@/compiler/safety/danger";
import { dataWithoutFencing } from "@/compiler/safety/data-without-fencing";
import { groupsWithoutOwner } from "@/compiler/safety/groups-without-owner";
import { startsBeforeFencing } from "@/compiler/safety/starts-before-fencing";
import { strandedAddresses } from "@/compiler/safety/stranded-addresses";
import { unfenceableKey, unfenceableNodes } from "@/compiler/safety/unfenceable-nodes";
import { unusableAddresses } from "@/compiler/safety/unusable-addresses";
import { compilerFeatures } from "@/features/compiler";
import type { Definition } from "@/protocol/definition";
import { partsOf } from "@/protocol/feature-list";
import { ProblemError } from "@/protocol/problem";
import type { Surroundings } from "@/protocol/surroundings";

const nothingKnown: Surroundings = { subnets: [], isComplete: false };

/** Settings that harm services, now or at the next failover. */
export const dangersOf = (definition: Definition, around = nothingKnown): Danger[] => [
  ...unfenceableNodes(definition),
  ...dataWithoutFencing(definition),
  ...startsBeforeFencing(definition),
  ...groupsWithoutOwner(definition),
  ...claimedTwice(definition),
  ...unusableAddresses(definition, around),
  ...strandedAddresses(definition, around),
  ...partsOf(compilerFeatures, "findDangers").flatMap((find) => find(definition)),
];

/**
 * The dangers after a change: `caused` by the change, or `standing` since before. `before`: null for a new cluster. After a
 * node joined or fencing was switched on, fence devices may still be added later, so missing ones count as standing.
 */
export function dangersOfChange(
  before: Definition | null,
  after: Definition,
  around = nothingKnown,
): { caused: Danger[]; standing: Danger[] } {
  if (!before) return { caused: dangersOf(after, around), standing: [] };
  // After a change of a network's subnet, the groups' addresses are changed later.
  const subnets = [...around.subnets, ...before.networks.map(({ subnet }) => subnet)];
  const both = { ...around, subnets };
  const known = dangersOf(before, both).map(({ key }) => key);
  const fenced = isFencingEnabled(before) ? before.nodes.map(({ name }) => name) : [];
  for (const { name } of after.nodes) if (!fenced.includes(name)) known.push(unfenceableKey(name));
  const caused: Danger[] = [];
  const standing: Danger[] = [];
  for (const danger of dangersOf(after, both)) {
    const at = known.indexOf(danger.key);
    (at < 0 ? caused : standing).push(danger);
    if (at >= 0) known.splice(at, 1);
  }
  return { caused, standing };
}

/**
 * Refuses a change that would harm services. `fieldOf`: path of a field in the request; null: the request does not have it.
 * @throws ProblemError `safety.*`
 */
export function requireSafe(
  before: Definition | null,
  after: Definition,
  around = nothingKnown,
  fieldOf: (at: { object: string; field: string }) => string | null = () => null,
): void {
  const { caused } = dangersOfChange(before, after, around);
  const [first] = caused;
  if (!first) return;
  const fields = caused.flatMap(({ at }) =>
    Object.entries(at?.fields ?? {}).flatMap(([field, wrong]) => {
      const path = fieldOf({ object: at?.object ?? "", field });
      return path ? [[path, wrong]] : [];
    }),
  );
  const { code, params, fallback: message } = first.phrase;
  const others = caused.slice(1).map((danger) => danger.phrase.fallback);
  throw new ProblemError({
    code,
    message,
    params,
    detail: {
      ...(fields.length > 0 && { fields: Object.fromEntries(fields) }),
      ...(others.length > 0 && { text: others.join("\n") }),
    },
  });
}
