import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { applyElementEdit } from "@/compiler/editing/configuration-elements";
import { withGroup } from "@/compiler/editing/edit-groups";
import { changePrimitive } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { withNetworkWatch } from "@/compiler/editing/network-watch";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import {
  type DefinedFarm,
  type FarmLayout,
  SERVICE_ORDER,
} from "@/features/load-balancing/compiler/read-farms";
import type { FarmSettings, Mechanism, Member } from "@/features/load-balancing/protocol-settings";
import { addressResource } from "@/protocol/address-resource";
import { type Constraint, constraintSchema } from "@/protocol/cib-model/constraints";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import type { FailoverLimit } from "@/protocol/failover-limit";
import { hostingOf } from "@/protocol/hosting-of";
import { problemError } from "@/protocol/phrase";
import { addressForm, isHostAddress, isInSubnet, prefixOf, subnetOf } from "@/protocol/subnet";

const SERVERS_RULE = ".farm-servers";

/** Finds the address's network, and each server's adapter in it or else in another client network. */
export function layoutOf(
  definition: Definition,
  address: string,
  { servers, rules, check }: FarmSettings,
  before: readonly Member[] = [],
): FarmLayout {
  const { networks, nodes, name: cluster } = definition;
  const { range } = hostingOf(fenceDevicesOf(definition));
  const forClients = networks.filter(({ role }) => role !== "private");
  const network = forClients.find(({ subnet }) => isHostAddress(address, range ?? subnet));
  if (!network)
    throw problemError({
      code: "farm.no-network",
      params: { address, subnets: forClients.map(({ subnet }) => range ?? subnet).join(", ") || "–" },
    });
  const interfaces = [network, ...forClients].flatMap((each) => each.interfaces);
  const members = servers.map((node): Member => {
    if (!nodes.some(({ name }) => name === node))
      throw problemError({ code: "node.unknown", params: { node, cluster } });
    const found = interfaces.find((each) => each.node === node);
    if (!found) throw problemError({ code: "farm.no-adapter", params: { node } });
    return {
      ...found,
      address: addressForm(found.address),
      drained: before.some((each) => each.node === node && each.drained),
    };
  });
  const subnet = range ? around(network.subnet, members) : network.subnet;
  return { ip: addressForm(address), subnet, servers: members, rules, check };
}

/** A cloud moves the address across subnets, and an adopted cluster's network may name only that of its first node. */
function around(subnet: string, members: readonly Member[]): string {
  const [first = ""] = subnet.split("/");
  const wider = Array.from({ length: prefixOf(subnet) }, (_, i) => subnetOf(first, prefixOf(subnet) - i));
  return wider.find((each) => members.every(({ address }) => isInSubnet(address, each))) ?? subnet;
}

export const serversInSubnet = ({ servers, subnet }: FarmLayout): Member[] =>
  servers.filter(({ address }) => isInSubnet(address, subnet));

export const objectsOf = (name: string, mechanism: Mechanism) => ({
  name,
  clone: mechanism === "shares" ? name : `${name}-Proxies`,
  resource: `${name}-Balancer`,
  addressResource: mechanism === "shares" ? null : `${name}-Address`,
});

export function withFarm(
  definition: Definition,
  farm: DefinedFarm,
  failoverLimit?: FailoverLimit | null,
): Definition {
  const { clone, resource } = farm;
  const action = (name: string, interval: number, timeout: number) =>
    `<op id="${resource}.${name}" name="${name}" interval="${interval}s" timeout="${timeout}s"/>`;
  const xml = `<clone id="${clone}">
    <meta_attributes id="${clone}.meta"><nvpair id="${clone}.meta.interleave" name="interleave" value="true"/></meta_attributes>
    <primitive id="${resource}" class="ocf" provider="understudy" type="farm">
      <operations>${action("monitor", 10, 60)}${action("start", 0, 60)}${action("stop", 0, 90)}</operations>
    </primitive>
  </clone>`;
  const cloned = applyElementEdit(definition, { type: "set-element", section: "resources", id: null, xml });
  return withSettings(
    farm.addressResource ? withFloatingAddress(cloned, farm.addressResource, farm, failoverLimit) : cloned,
    farm,
  );
}

function withFloatingAddress(
  definition: Definition,
  resource: string,
  { name, clone, ip, subnet }: DefinedFarm,
  failoverLimit?: FailoverLimit | null,
): Definition {
  const group = groupDefinitionSchema.parse({
    name,
    failoverLimit,
    resources: [addressResource(resource, ip, subnet)],
  });
  const watched = definition.networks.filter((each) => each.subnet === subnet).map((each) => each.name);
  const together = {
    element: "rsc_colocation",
    id: `${name}.with.${clone}`,
    resource: name,
    withResource: clone,
    score: "INFINITY",
  };
  return withConfiguration(
    withNetworkWatch(withGroup(definition, group), name, watched),
    ({ resources, constraints }) => ({
      resources,
      constraints: [
        ...constraints,
        constraintSchema.parse(together),
        optionalOrder(`${name}.after.${clone}`, clone, name),
      ],
    }),
  );
}

/** Pacemaker 2.1.5 can truncate a value after characters outside ASCII. */
const asciiJson = (value: object): string =>
  JSON.stringify(value).replace(
    /[^ -~]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** Pacemaker reloads these parameters without a restart. */
export function withSettings(definition: Definition, farm: DefinedFarm): Definition {
  const { name, clone, resource, ip, mechanism, subnet, servers, rules, check, serviceGroup } = farm;
  const parameters = {
    ip,
    mechanism,
    subnet,
    port: rules.find(({ protocol }) => protocol !== "udp")?.from.toString() ?? null,
    servers: JSON.stringify(servers),
    rules: JSON.stringify(rules),
    check: asciiJson(check),
  };
  const set = changePrimitive(definition, resource, (primitive) => ({
    ...primitive,
    instanceAttributes: Object.entries(parameters).reduce(
      (sets, [key, value]) => withValue(sets, `${resource}.attributes`, key, value),
      primitive.instanceAttributes,
    ),
  }));
  const isReplaced = (each: Constraint) =>
    (each.element === "rsc_location" &&
      each.id.endsWith(SERVERS_RULE) &&
      [name, clone].includes(each.resource ?? "")) ||
    (each.element === "rsc_order" && each.id.endsWith(SERVICE_ORDER) && each.thenResource === clone);
  return withConfiguration(set, ({ resources, constraints }) => ({
    resources,
    constraints: [
      ...constraints.filter((each) => !isReplaced(each)),
      onlyOn(clone, servers),
      ...(name === clone ? [] : [onlyOn(name, serversInSubnet(farm))]),
      ...(serviceGroup ? [optionalOrder(`${clone}${SERVICE_ORDER}`, serviceGroup, clone)] : []),
    ],
  }));
}

const optionalOrder = (id: string, firstResource: string, thenResource: string): Constraint =>
  constraintSchema.parse({ element: "rsc_order", id, firstResource, thenResource, kind: "Optional" });

/** A rule rather than bans, so that it also excludes nodes that join the cluster later. */
function onlyOn(resource: string, servers: readonly Member[]): Constraint {
  const id = `${resource}${SERVERS_RULE}`;
  const conditions = servers.map(({ node }) => ({
    element: "expression",
    id: `${id}.not.${node}`,
    attribute: "#uname",
    operation: "ne",
    value: node,
  }));
  return constraintSchema.parse({
    element: "rsc_location",
    id,
    resource,
    rules: [{ element: "rule", id: `${id}.rule`, score: "-INFINITY", conditions }],
  });
}
