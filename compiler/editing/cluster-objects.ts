import { perObject } from "@/common/remember";
import { unwrapped } from "@/compiler/editing/delay-wrapper";
import { fencingState } from "@/compiler/editing/fencing-state";
import { findResource } from "@/compiler/editing/find-resource";
import { readHostMap } from "@/compiler/editing/host-map";
import { locationsOf } from "@/compiler/editing/locations";
import { PAUSE_PREFIX } from "@/compiler/editing/make-constraints";
import { valuesOf } from "@/compiler/editing/name-values";
import { nodeNameIn } from "@/compiler/editing/node-names";
import { inStartOrder } from "@/compiler/member-order";
import { scoreNumber } from "@/compiler/score";
import type { Bundle } from "@/protocol/cib-model/bundles";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative, type NativePart } from "@/protocol/cib-model/native-part";
import type { Primitive } from "@/protocol/cib-model/primitives";
import type { Clone, Group, Resource } from "@/protocol/cib-model/resources";
import type { ClusterState } from "@/protocol/console-state";
import { CLUSTER_ADDRESS_RESOURCE, type Definition } from "@/protocol/definition";

/** What runs and moves as one, as an administrator sees it: Pacemaker's group, or a resource that stands alone. */
export interface GroupObject {
  name: string;
  kind: ClusterState["groups"][string]["kind"];
  description: string;
  /** Best first. */
  preferredOwners: string[];
  /** false: taken offline by an administrator. */
  online: boolean;
  /** Put into maintenance itself, not with its cluster. */
  maintenance: boolean;
  /** In start order. */
  resources: ResourceObject[];
}

export interface ResourceObject {
  name: string;
  description: string;
  /** `ocf:heartbeat:IPaddr2`; empty where a template says it and is not there. */
  type: string;
  parameters: Record<string, string>;
  dependsOn: string[];
  online: boolean;
  /** Put into maintenance itself, not with its group. */
  maintenance: boolean;
}

export interface FenceDeviceObject {
  name: string;
  type: string;
  /** Without secrets and without what names the nodes. */
  parameters: Record<string, string>;
  /** Node → what the device calls it. */
  plugs: Record<string, string>;
}

/** All groups of a definition: those with members in the CIB's order, then the empty ones. */
export const groupsOf: (definition: Definition) => readonly GroupObject[] = perObject(readGroups);

/** Groups and resources by name. Of two with the same name, the first. */
export const objectsByName = perObject((definition: Definition) => {
  const byName = <Named extends { name: string }>(all: readonly Named[]): ReadonlyMap<string, Named> =>
    new Map([...all].reverse().map((each) => [each.name, each]));
  const groups = groupsOf(definition);
  return { groups: byName(groups), resources: byName(groups.flatMap(({ resources }) => resources)) };
});

function readGroups(definition: Definition): GroupObject[] {
  const { resources = [] } = definition.configuration;
  const full = resources.flatMap((resource) => groupOf(definition, resource) ?? []);
  const empty = definition.notes.emptyGroups.map(
    ({ name, description, preferredOwners, online }): GroupObject => ({
      name,
      description,
      preferredOwners,
      online,
      kind: "group",
      maintenance: false,
      resources: [],
    }),
  );
  return [...full, ...empty];
}

/** All fence devices, also in groups and clones. */
export const fencePrimitivesOf = (definition: Definition): Primitive[] =>
  primitivesOf(definition).filter((primitive) => hasFenceAgent(definition, primitive));

export const primitivesOf = ({ configuration }: Definition): Primitive[] =>
  (configuration.resources ?? []).flatMap((resource) =>
    isNative(resource) || resource.element === "template" ? [] : membersOf(resource),
  );

/** Top-level resources with fence devices only: a device, or a clone or group that was made with other tools. */
export const fencingResourcesOf = (definition: Definition): Exclude<Resource, NativePart>[] =>
  (definition.configuration.resources ?? []).filter((resource): resource is Exclude<Resource, NativePart> => {
    const members = isNative(resource) || resource.element === "template" ? [] : membersOf(resource);
    return members.length > 0 && members.every((member) => hasFenceAgent(definition, member));
  });

export function fenceDevicesOf(definition: Definition): FenceDeviceObject[] {
  return fencePrimitivesOf(definition).map((primitive) => {
    const device = unwrapped(primitive);
    const values = parametersOf(definition, device);
    const parameters = Object.entries(values).filter(([name]) => !hostParameterNames.has(name));
    return {
      name: device.id,
      type: agentOf(definition, device).type ?? "",
      parameters: Object.fromEntries(parameters),
      plugs: plugsOf(definition, values),
    };
  });
}

/** Cluster-wide options by name, as `crm_config` says them. */
export const clusterOptionsOf = (definition: Definition): Record<string, string> =>
  valuesOf(definition.configuration.clusterOptions ?? []);

/** What might leave it off counts as off. */
export const isFencingEnabled = (definition: Definition): boolean => fencingState(definition) === "on";

/** The cluster's own address, where it has one. */
export const clusterAddressOf = (definition: Definition): string | null =>
  groupsOf(definition)
    .flatMap(({ resources }) => resources)
    .find(({ name }) => name === CLUSTER_ADDRESS_RESOURCE)?.parameters.ip ?? null;

/** Ids of everything in the configuration's resources, members of members too. */
export function resourceIds(definition: Definition): string[] {
  return [
    ...(definition.configuration.resources ?? []).flatMap(idsIn),
    ...definition.notes.emptyGroups.map(({ name }) => name),
  ];
}

export const isFenceDevice = (resource: Resource): resource is Primitive =>
  resource.element === "primitive" && resource.class === "stonith";

/** Also by its template. */
const hasFenceAgent = (definition: Definition, primitive: Primitive): boolean =>
  agentOf(definition, primitive).class === "stonith";

/** Whether resources can also run on Pacemaker Remote nodes or guests, which are not among the definition's nodes. */
export const hasRemoteNodes = (definition: Definition): boolean =>
  primitivesOf(definition).some(
    ({ type, metaAttributes }) => type === "remote" || "remote-node" in valuesOf(metaAttributes),
  );

const hostParameterNames = new Set(["pcmk_host_check", "pcmk_host_list", "pcmk_host_map", "pcmk_delay_base"]);

/** Nodes that are only in pcmk_host_list have their own name as plug, whatever case the list has. */
function plugsOf(definition: Definition, values: Record<string, string>): Record<string, string> {
  const listed = (values.pcmk_host_list ?? "").split(/[\s,;]+/).filter(Boolean);
  const inMap = Object.entries(readHostMap(values.pcmk_host_map ?? ""));
  return Object.fromEntries([
    ...listed.map((said) => nodeNameIn(definition, said)).map((node) => [node, node]),
    ...inMap.map(([said, plug]) => [nodeNameIn(definition, said), plug]),
  ]);
}

function groupOf(definition: Definition, resource: Resource): GroupObject | null {
  if (isNative(resource) || resource.element === "template") return null;
  const all = membersOf(resource);
  const members = all.filter((member) => !hasFenceAgent(definition, member));
  // Fence devices are no group, even in a clone.
  if (all.length > 0 && members.length === 0) return null;
  const resources = members.map((member) => resourceOf(definition, member));
  return {
    name: resource.id,
    kind: kindOf(resource),
    description: descriptionOf(definition, resource),
    preferredOwners: preferredOwnersOf(definition, resource.id),
    online: isWanted(resource.metaAttributes),
    maintenance: isYes(valuesOf(resource.metaAttributes).maintenance),
    // Members of a clone start together; of a group one after the other.
    resources: inStartOrder(resources),
  };
}

function kindOf(resource: Group | Primitive | Clone | Bundle): GroupObject["kind"] {
  if (resource.element === "group" || resource.element === "bundle") return resource.element;
  if (resource.element === "primitive") return "single";
  if (resource.element === "clone" && resource.master) return "promotable";
  const { promotable } = valuesOf(resource.metaAttributes);
  return isYes(promotable) ? "promotable" : "clone";
}

function membersOf(resource: Group | Primitive | Clone | Bundle): Primitive[] {
  if (resource.element === "primitive") return [resource];
  if (resource.element === "group") return resource.members.filter((member) => !isNative(member));
  const inner = resource.element === "clone" ? resource.member : resource.primitive;
  return inner === undefined || isNative(inner) ? [] : membersOf(inner);
}

function resourceOf(definition: Definition, primitive: Primitive): ResourceObject {
  const agent = agentOf(definition, primitive);
  return {
    name: primitive.id,
    description: descriptionOf(definition, primitive),
    type: [agent.class, agent.provider, agent.type].filter(Boolean).join(":"),
    parameters: parametersOf(definition, primitive),
    dependsOn: definition.notes.dependencies[primitive.id] ?? [],
    online: isWanted(primitive.metaAttributes),
    maintenance: isYes(valuesOf(primitive.metaAttributes).maintenance),
  };
}

/** Its own values override those of its template. */
export const parametersOf = (definition: Definition, primitive: Primitive): Record<string, string> =>
  valuesOf([...agentOf(definition, primitive).instanceAttributes, ...primitive.instanceAttributes]);

/** The primitive itself, or the template that says its agent. */
function agentOf(definition: Definition, primitive: Primitive) {
  if (primitive.template === undefined) return primitive;
  const template = findResource(definition, primitive.template);
  return template?.element === "template" ? template : primitive;
}

const descriptionOf = (definition: Definition, { id, description }: { id: string; description?: string }) =>
  definition.notes.descriptions[id] ?? description ?? "";

/** Pacemaker's words for true. */
const isYes = (value: string | undefined) => /^(true|yes|on|y|1)$/i.test(value ?? "");

/** Whether a group or resource is not taken offline. */
export const isWanted = (metaAttributes: Group["metaAttributes"]): boolean =>
  valuesOf(metaAttributes)["target-role"]?.toLowerCase() !== "stopped";

/** Plain location constraints that draw it to a node, the strongest first. */
export function preferencesOf(definition: Definition, id: string): Location[] {
  return locationsOf(definition, id)
    .filter(
      (each) =>
        each.node !== undefined &&
        each.role === undefined &&
        !each.id.startsWith(PAUSE_PREFIX) &&
        scoreNumber(each.score) > 0,
    )
    .sort((a, b) => scoreNumber(b.score) - scoreNumber(a.score));
}

const preferredOwnersOf = (definition: Definition, id: string): string[] =>
  preferencesOf(definition, id).map(({ node }) => nodeNameIn(definition, node ?? ""));

function idsIn(resource: Resource | Primitive): string[] {
  if (isNative(resource)) return [];
  if (resource.element === "template") return [resource.id];
  const inner =
    resource.element === "group"
      ? resource.members
      : resource.element === "clone"
        ? [resource.member]
        : resource.element === "bundle"
          ? [resource.primitive]
          : [];
  return [resource.id, ...inner.flatMap((each) => (each === undefined ? [] : idsIn(each)))];
}
