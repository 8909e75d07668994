import { applicationsOf } from "@/compiler/applications/applications";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { objectsByName } from "@/compiler/editing/cluster-objects";
import { resourcesNotWaiting } from "@/compiler/editing/fencing-wait";
import { possibleValues } from "@/compiler/editing/possible-values";
import type { Danger } from "@/compiler/safety/danger";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** Agents of storage, databases and virtual machines. Their data may be none of the console's data sets. */
const KEEPS_DATA =
  /:(Filesystem|LVM(-activate)?|ZFS|Raid1|mdraid|crypt|drbd|iscsi|iSCSI\w+|nfsserver|exportfs|pgsql\w*|mysql|mariadb|galera|redis|oracle|db2|SAP\w+|VirtualDomain|Xen)$/;

/** Applications that do not wait for fencing although they have data, or although two parts of the cluster could both go on. */
export function startsBeforeFencing(definition: Definition): Danger[] {
  return applicationsOf(definition).flatMap(({ name: application, groups: names, claims }): Danger[] => {
    const groups = names.flatMap((name) => objectsByName(definition).groups.get(name) ?? []);
    if (groups.every((group) => resourcesNotWaiting(definition, group).length === 0)) return [];
    const data = [
      ...claims.filter(({ data, otherMounts }) => data ?? otherMounts).map(({ kind, id }) => `${kind} ${id}`),
      ...groups
        .flatMap(({ resources }) => resources.map(({ type }) => type))
        .filter((type) => KEEPS_DATA.test(type)),
    ];
    const [hasData, noMajority] = [
      phrase("safety.data-before-fencing", { application }),
      phrase("safety.no-majority-before-fencing", { application }),
    ];
    if (data.length > 0) return [{ phrase: hasData, key: `before fencing ${data.sort().join()}` }];
    return onlyMajorityRuns(definition) ? [] : [{ phrase: noMajority, key: "before fencing" }];
  });
}

function onlyMajorityRuns(definition: Definition): boolean {
  const { nodes, witness, configuration } = definition;
  const policies = possibleValues(definition, configuration.clusterOptions ?? [], "no-quorum-policy");
  if (policies.some((policy) => /^(ignore|freeze)$/i.test(policy))) return false;
  return nodes.length !== 2 || witness !== null || hasForeignWitness(definition);
}
