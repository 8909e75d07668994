import { fenceDevicesOf, groupsOf, parametersOf } from "@/compiler/editing/cluster-objects";
import { unwrapped } from "@/compiler/editing/delay-wrapper";
import { withTimingFollowing } from "@/compiler/editing/detection-timing";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { applyFencingEdit } from "@/compiler/editing/fence-devices";
import { changePrimitive } from "@/compiler/editing/find-resource";
import { makePause, PAUSE_PREFIX } from "@/compiler/editing/make-constraints";
import { hostParameters } from "@/compiler/editing/make-fence-device";
import { withValue } from "@/compiler/editing/name-values";
import { isSameNodeName } from "@/compiler/editing/node-names";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import { withoutFenceDevice } from "@/compiler/editing/without-fence-device";
import { inPart } from "@/compiler/field-problems";
import { compilerFeatures } from "@/features/compiler";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition, FenceDeviceDefinition, NodeDefinition } from "@/protocol/definition";
import { partsOf } from "@/protocol/feature-list";

const membershipChecks = partsOf(compilerFeatures, "checkMembership");

/** A node that joins: its interfaces by network, its plug by fence device, and devices that fence only this node. */
export interface AddedNode {
  node: NodeDefinition;
  interfaces: Record<string, { adapter: string; address: string }>;
  plugs: Record<string, string>;
  fenceDevices?: readonly FenceDeviceDefinition[];
}

/** Pauses a node: it keeps the groups in `there`, and all others are banned from it. null: resumes it. */
export function withPause(definition: Definition, node: string, there: readonly string[] | null): Definition {
  const own = (id: string) => id.startsWith(PAUSE_PREFIX) && id.endsWith(`.${node}`);
  const groups = there ? groupsOf(definition) : [];
  const keeps = groups.map(({ name }) => name).filter((name) => there?.includes(name));
  const nodes = definition.nodes.map((entry) =>
    entry.name === node ? { ...entry, paused: there && { keeps } } : entry,
  );
  return withConfiguration({ ...definition, nodes }, ({ resources, constraints }) => ({
    resources,
    constraints: [
      ...constraints.filter((constraint) => isNative(constraint) || !own(constraint.id)),
      ...groups
        .filter(({ name, resources }) => resources.length > 0 && !keeps.includes(name))
        .map(({ name, kind }) => makePause(name, node, kind === "promotable")),
    ],
  }));
}

/** @throws ProblemError of a feature that needs the nodes as they are */
export function withNode(definition: Definition, added: AddedNode): Definition {
  for (const check of membershipChecks) check(definition);
  const { name } = added.node;
  const joined = withTimingFollowing(definition, {
    ...definition,
    nodes: [...definition.nodes, added.node],
    networks: definition.networks.map((network) => {
      const entry = added.interfaces[network.name];
      return entry ? { ...network, interfaces: [...network.interfaces, { node: name, ...entry }] } : network;
    }),
  });
  const plugged = withFencedNodes(joined, (plugs, device) => {
    const plug = added.plugs[device];
    return plug ? { ...plugs, [name]: plug } : plugs;
  });
  return (added.fenceDevices ?? []).reduce(
    (definition, { name, type, ...device }, index) =>
      inPart(`fenceDevices.${index}`, () =>
        applyFencingEdit(definition, {
          type: "set-fence-device",
          device: null,
          name,
          fenceType: type,
          delay: null,
          ...device,
        }),
      ),
    plugged,
  );
}

/**
 * Without a node: its interfaces, its plugs, and what ties a resource to it.
 * @throws ProblemError of a feature that needs the nodes as they are
 */
export function withoutNode(definition: Definition, name: string): Definition {
  for (const check of membershipChecks) check(definition);
  const without: Definition = {
    ...(definition.nodes.length > 2 ? definition : withoutWitness(definition)),
    nodes: definition.nodes.filter((node) => node.name !== name),
    networks: definition.networks.map((network) => ({
      ...network,
      interfaces: network.interfaces.filter((entry) => entry.node !== name),
    })),
    notes: {
      ...definition.notes,
      emptyGroups: definition.notes.emptyGroups.map((group) => ({
        ...group,
        preferredOwners: group.preferredOwners.filter((owner) => owner !== name),
      })),
    },
  };
  const untied = withConfiguration(
    withTimingFollowing(definition, without),
    ({ resources, constraints }) => ({
      resources,
      constraints: constraints.filter(
        (constraint) => constraint.element !== "rsc_location" || !isSameNodeName(constraint.node, name),
      ),
    }),
  );
  // Devices that fence only this node, such as its management board, go with it.
  const own = fenceDevicesOf(untied).filter(({ plugs }) => isSameNodeName(Object.keys(plugs).join(), name));
  const others = own.reduce((rest, device) => withoutFenceDevice(rest, device.name), untied);
  return withFencedNodes(others, (plugs) =>
    Object.fromEntries(Object.entries(plugs).filter(([node]) => !isSameNodeName(node, name))),
  );
}

/** Devices whose plugs change with the nodes say so; devices that name no nodes are left alone. */
function withFencedNodes(
  definition: Definition,
  change: (plugs: Record<string, string>, device: string) => Record<string, string>,
): Definition {
  const names = definition.nodes.map((node) => node.name);
  return fenceDevicesOf(definition).reduce(
    (rest, device) =>
      changePrimitive(rest, device.name, (standing) => {
        // Like a delay in seconds, one in milliseconds was chosen for the previous nodes.
        const primitive = unwrapped(standing);
        const plugs = change(device.plugs, device.name);
        const before = parametersOf(rest, primitive);
        const wanted = hostParameters({ ...device, plugs }, names);
        return {
          ...primitive,
          instanceAttributes: followingNodes(before, device.plugs, plugs).reduce(
            (sets, name) => withValue(sets, `${primitive.id}.attributes`, name, wanted[name] ?? null),
            primitive.instanceAttributes,
          ),
        };
      }),
    definition,
  );
}

/**
 * The parameters of a fence device that change with the nodes. A device made with other tools keeps its delay and its way to
 * find its nodes (`pcmk_host_check`): with `static-list` instead of `dynamic-list` it could no longer fence any node.
 */
function followingNodes(
  said: Record<string, string>,
  before: Record<string, string>,
  now: Record<string, string>,
): string[] {
  const isStatic = said.pcmk_host_check === "static-list";
  const isListed = "pcmk_host_list" in said;
  const isRenamed = Object.entries(now).some(([node, plug]) => node !== plug);
  const isMapped = "pcmk_host_map" in said || (isRenamed && (isListed || isStatic));
  const isChanged = JSON.stringify(before) !== JSON.stringify(now);
  const isOurDelay = isStatic && /^([^:;\s]+:\d+s)?$/.test(said.pcmk_delay_base ?? "");
  return [
    ...(isChanged && isListed ? ["pcmk_host_list"] : []),
    ...(isChanged && isMapped ? ["pcmk_host_map"] : []),
    ...(isOurDelay ? ["pcmk_delay_base"] : []),
  ];
}
