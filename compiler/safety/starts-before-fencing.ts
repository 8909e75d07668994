import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { groupsOf, objectsByName } from "@/compiler/editing/cluster-objects";
import { resourcesNotWaiting } from "@/compiler/editing/fencing-wait";
import { possibleValues } from "@/compiler/editing/possible-values";
import type { Danger } from "@/compiler/safety/danger";
import { groupsWithData } from "@/compiler/safety/groups-with-data";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** Resources that do not wait for fencing although they have data, or although two parts of the cluster could both go on. */
export function startsBeforeFencing(definition: Definition): Danger[] {
  const early = groupsOf(definition).flatMap((group) =>
    resourcesNotWaiting(definition, group).map((resource) => ({ group: group.name, resource })),
  );
  if (early.length === 0) return [];
  const withData = groupsWithData(definition);
  const hasMajority = onlyMajorityRuns(definition);
  return early.flatMap((params) => {
    const type = objectsByName(definition).resources.get(params.resource)?.type;
    const codes = [
      ...(withData.has(params.group) ? (["safety.data-before-fencing"] as const) : []),
      ...(hasMajority ? [] : (["safety.no-majority-before-fencing"] as const)),
    ];
    return codes.map((code) => ({ phrase: phrase(code, params), key: `${code} ${type}` }));
  });
}

function onlyMajorityRuns(definition: Definition): boolean {
  const { nodes, witness, configuration } = definition;
  const policies = possibleValues(definition, configuration.clusterOptions ?? [], "no-quorum-policy");
  if (policies.some((policy) => /^(ignore|freeze)$/i.test(policy))) return false;
  return nodes.length !== 2 || witness !== null || hasForeignWitness(definition);
}
