import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { FeatureEditors } from "@/compiler/editing/feature-decisions";
import { changeResource, findResource } from "@/compiler/editing/find-resource";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { requireNone } from "@/compiler/field-problems";
import { type Ports, portsText } from "@/features/firewalls/compiler/openings";
import { parsePorts } from "@/features/firewalls/protocol-ports";
import { FARM_AGENT } from "@/features/load-balancing/protocol";
import type { Definition } from "@/protocol/definition";
import { addressOfResource } from "@/protocol/resource-claims";

/** A meta attribute of the group, so a change restarts nothing. */
const PORTS_META = "understudy-ports";

/** The ports that the administrator has listed for a group. An unreadable list is one unknown port. */
export const listedPorts = (definition: Definition, group: string): (Ports | null)[] =>
  parsePorts(valuesOf(findResource(definition, group)?.metaAttributes ?? [])[PORTS_META] ?? "") ?? [null];

export const withListedPorts: FeatureEditors["set-client-ports"] = (definition, { group, ports }) => {
  const groups = groupsOf(definition);
  const addresses = groups
    .find(({ name }) => name === group)
    ?.resources.flatMap((each) => addressOfResource(each) ?? []);
  if (!addresses) requireNone({ group: "group.unknown" });
  const isFarm = groups
    .flatMap(({ resources }) => resources)
    .some(({ type, parameters }) => type === FARM_AGENT && addresses?.includes(parameters.ip ?? ""));
  if (isFarm) requireNone({ group: "firewall.takes-no-ports" });
  const value = [...new Set(ports.map(portsText))].join(", ") || null;
  return changeResource(definition, group, (resource) => ({
    ...resource,
    metaAttributes: withValue(resource.metaAttributes, `${group}.meta`, PORTS_META, value),
  }));
};
