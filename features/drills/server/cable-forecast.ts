import { groupsOf } from "@/compiler/editing/cluster-objects";
import { monitorSecondsOf } from "@/compiler/editing/monitor-seconds";
import { FAST_ADDRESS_AGENT } from "@/features/application-templates/protocol";
import type { DrillFailure, DrillPlan } from "@/features/drills/protocol";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { subnetOf } from "@/protocol/subnet";

export interface CableFacts {
  plan: DrillPlan;
  /** By group: networks whose loss makes it leave a node. */
  leavesWithout: Record<string, readonly string[]>;
  /** By group: {@link addressCheckSeconds}. */
  checkedEvery: Record<string, number | null>;
}

/** From a failed check until another node serves, s. */
const TAKEOVER_S = 2;

/**
 * Interval of the address checks that notice an adapter which is down, seconds; null: none does. IPaddr2 looks for the route
 * to its network, unless both adapter and prefix are given (findif.sh).
 */
export function addressCheckSeconds(definition: Definition, group: string): number | null {
  const seconds = (groupsOf(definition).find(({ name }) => name === group)?.resources ?? []).flatMap(
    ({ name, type, parameters: { nic, cidr_netmask, netmask } }) =>
      type === FAST_ADDRESS_AGENT || (type.endsWith(":IPaddr2") && !(nic && (cidr_netmask || netmask)))
        ? (monitorSecondsOf(definition, name) ?? [])
        : [],
  );
  return seconds.length > 0 ? Math.min(...seconds) : null;
}

/** What happens to the services whose clients use the adapter that a drill sets down. */
export function cableForecast(
  state: ClusterState,
  { plan, leavesWithout, checkedEvery }: CableFacts,
  { node, network, seconds }: Extract<DrillFailure, { kind: "cable-pulled" }>,
): Phrase[] {
  const cut = plan.probes.filter(
    ({ group, address }) =>
      state.groups[group]?.owner === node && isOn(address, state.networks[network]?.subnet),
  );
  return [...new Set(cut.map(({ group }) => group))].map((group) => {
    if (leavesWithout[group]?.includes(network))
      return phrase("drill.note.leaves-at-once", { group, node, network });
    const every = checkedEvery[group] ?? null;
    if (every === null || every >= seconds) return phrase("drill.note.not-leaving", { group, network });
    return phrase("drill.note.check-notices", { group, network, seconds: every + TAKEOVER_S });
  });
}

const isOn = (address: string, subnet = ""): boolean => {
  const prefix = Number(subnet.split("/")[1]);
  return (
    address.includes(":") === subnet.includes(":") &&
    subnetOf(address, prefix) === subnetOf(subnet.split("/")[0] ?? "", prefix)
  );
};
