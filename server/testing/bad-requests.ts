import { badTiming } from "@/compiler/editing/testing/bad-edits";
import { featureBadRequests } from "@/features/testing";
import { operationRequestSchema } from "@/protocol/operation";
import {
  badCluster,
  badNode,
  badReason,
  badRequiredReason,
  nobody,
  notRevisions,
  orNull,
  resourceFields,
  secretFields,
  type TriedRequest,
  takenNames,
  triedResource,
  under,
  unknownName,
} from "@/protocol/testing/bad-fields";
import {
  type Bad,
  badFailoverLimit,
  MISSING,
  notAdapters,
  notAddresses,
  notBooleans,
  notChoices,
  notIds,
  notLists,
  notNames,
  notNodes,
  notNull,
  notParameterNames,
  notRecords,
  notSubnets,
  notTexts,
  notUuids,
  notWholeNumbers,
  Refusal,
  refusedAt,
} from "@/protocol/testing/bad-values";

/** What requests are about: a cluster of the tried definition, and servers that are in none. */
export interface Known {
  clusterId: string;
  members: string[];
  free: string[];
}

const texts = notTexts;
const flags = notBooleans;
const type = [...notChoices, MISSING];
const group = (name: string, owner: string) => ({
  name,
  description: "",
  preferredOwners: [owner],
  online: true,
  failoverLimit: { threshold: 10, periodHours: 6 },
  resources: [triedResource(`${name}-One`, [`${name}-Two`]), triedResource(`${name}-Two`)],
});
const groupFields: Bad = {
  name: [...notNames, MISSING, "understudy-alert"],
  description: texts,
  preferredOwners: notLists,
  "preferredOwners.*": notNodes,
  online: flags,
  ...badFailoverLimit,
  resources: [...notLists, [triedResource("Round", ["Trip"]), triedResource("Trip", ["Round"])]],
  ...under("resources.*", resourceFields),
};

const device = (...nodes: string[]) => ({
  name: "Fence",
  type: "fence_ipmilan",
  parameters: { ip: "203.0.113.5" },
  secretParameters: ["password"],
  plugs: Object.fromEntries(nodes.map((node, i) => [node, `outlet-${i}`])),
});
const deviceFields: Bad = {
  name: [...notNames, MISSING],
  type: [...notChoices, MISSING, "fence-x", "fence_", "ocf:x:y", "fence_a b", "fence_../x"],
  parameters: [...notRecords, MISSING],
  "parameters.{key}": notParameterNames,
  "parameters.*": texts,
  secretParameters: notLists,
  "secretParameters.*": [...notParameterNames, 7, null],
  plugs: [...notRecords, MISSING],
  "plugs.{key}": notNodes.filter((each) => typeof each === "string" && each !== "nowhere"),
  "plugs.*": [...texts, ""],
};
const secrets = { Fence: { password: "s3cret" } };
const fenceEdit = {
  type: "set-fence-device",
  device: null,
  name: "Fence",
  fenceType: "fence_x",
  parameters: {},
  secretParameters: ["password"],
  plugs: { alpha: "1" },
  delay: null,
};

const network = (name: string, role: string, priority: number, net: string) => ({
  name,
  description: "",
  enabled: true,
  role,
  priority,
  link: priority - 1,
  subnet: `${net}.0/24`,
  interfaces: ["gamma", "delta"].map((node, i) => ({ node, adapter: "eth0", address: `${net}.1${i}` })),
});
const planOf = ({ free: [one = "", two = ""] }: Known) => ({
  name: "Second",
  description: "",
  nodes: [
    { name: "gamma", nodeId: 1, serverId: one, description: "", paused: { keeps: ["Site"] } },
    { name: "delta", nodeId: 2, serverId: two, description: "", paused: null },
  ],
  networks: [network("Private", "private", 1, "198.51.100"), network("Public", "mixed", 2, "192.0.2")],
  fencing: { enabled: true, devices: [device("gamma", "delta")] },
  address: { network: "Public", address: "192.0.2.20" },
  groups: [group("Site", "gamma")],
  timing: {
    tokenMs: 1000,
    consensusMs: 400,
    coefficientMs: 0,
    pingIntervalMs: 200,
    pingTimeoutMs: 600,
    linkMode: "active",
    dcDeadtimeSeconds: 2,
  },
  time: { sources: ["ntp.example.net", "203.0.113.7"] },
});
const planFields: Bad = {
  name: [...notNames, MISSING],
  description: texts,
  nodes: [...notLists, MISSING, []],
  "nodes.*.name": [
    ...notNodes.filter((each) => each !== "nowhere"),
    MISSING,
    Refusal,
    refusedAt("nodes.1.name", "delta"),
  ],
  "nodes.*.nodeId": [...notWholeNumbers(1, 255), MISSING, refusedAt("nodes.1.nodeId", 2)],
  "nodes.*.serverId": [...notUuids, MISSING],
  "nodes.*.description": texts,
  "nodes.*.paused.keeps": [...notLists, MISSING],
  "nodes.*.paused.keeps.*": notIds,
  networks: [...notLists, MISSING, []],
  "networks.*.name": [...notNames, MISSING, refusedAt("networks.1.name", "Public")],
  "networks.*.description": texts,
  "networks.*.enabled": flags,
  "networks.*.role": [...notChoices, MISSING],
  "networks.*.priority": [...notWholeNumbers(1, 16), MISSING, refusedAt("networks.1.priority", 2)],
  "networks.*.subnet": [
    ...notSubnets,
    MISSING,
    refusedAt("networks.0.interfaces.0.address", "203.0.113.0/24"),
  ],
  "networks.*.interfaces": [...notLists, MISSING, []],
  "networks.*.interfaces.*.node": [...notNodes, MISSING, refusedAt("networks.0.interfaces.1.node", "delta")],
  "networks.*.interfaces.*.adapter": [...notAdapters, MISSING],
  "networks.*.interfaces.*.address": [
    ...[...notAddresses, MISSING, "203.0.113.9"],
    refusedAt("networks.0.interfaces.1.address", "198.51.100.11"),
  ],
  "networks.*.link": [...orNull(notWholeNumbers(0, 7)), refusedAt("networks.1.link", 1)],
  "fencing.enabled": [...flags, MISSING],
  "fencing.fitDelay": flags,
  "fencing.devices": [...notLists, []],
  ...under("fencing.devices.*", deviceFields),
  "fencing.devices.*.parameters": [
    ...notRecords,
    ...[MISSING, refusedAt("fencing.devices.0.parameters.passwd", { passwd: "in clear" })],
  ],
  "fencing.devices.*.plugs.{key}": notNodes.filter((each) => typeof each === "string"),
  "fencing.devices.*.plugs.*": [...texts, "", " a", "a\tb", "a\\b"],
  "address.network": [...notNames, MISSING, unknownName, "Private"],
  "address.address": [...notAddresses, MISSING, "203.0.113.9", "192.0.2.10"],
  groups: notLists,
  ...under("groups.*", groupFields),
  "groups.*.name": [...notNames, MISSING, "Cluster", "understudy-alert"],
  "groups.*.resources.*.name": [...notNames, MISSING, "Cluster-Address", "understudy-alert"],
  ...badTiming("timing"),
  "timing.dcDeadtimeSeconds": notWholeNumbers(1, 120),
  "time.sources": [...notLists, MISSING],
  // What can be no source at all is tried with the edit of the same field.
  "time.sources.*": [
    "-ntp",
    "ntp example",
    "198.51.100.10",
    "gamma",
    refusedAt("time.sources.1", "203.0.113.7"),
  ],
};

/** The fields of a plan, and one that is taken: for the wizard's own questions to the console. */
export const triedPlan = (known: Known): TriedRequest => ({ good: planOf(known), bad: planFields });

/**
 * For every type of operation a request that is taken, and for every field of it what must be refused there. The edits
 * have a table of their own. An operation that names only a node needs no entry.
 */
export function badRequests(known: Known): Record<string, TriedRequest> {
  const { clusterId, members, free } = known;
  const servers: Bad = {
    serverIds: [...notLists, MISSING, [], Array.from({ length: 17 }, () => nobody)],
    "serverIds.*": [...notUuids, nobody, refusedAt("serverIds.1", free[1])],
  };
  const groups: Bad = { group: [...notIds, MISSING, unknownName, "Server", "Power"] };
  const members_ = { resource: [...notIds, MISSING, unknownName, "Web"] };
  /** What the console does not know the cluster may: it is asked. */
  const perhaps: Bad = {
    resource: [...notIds, MISSING],
    node: notNodes.filter((each) => each !== "nowhere"),
  };
  const typed: Bad = { confirmName: [...texts, MISSING, "", "shop", "Shop ", unknownName] };
  const g = { group: "Web" };
  const r = { resource: "Server" };
  const n = { node: "alpha" };
  const aboutNode = operationRequestSchema.options
    .filter(({ shape }) => Object.keys(shape).sort().join() === "clusterId,id,node,type")
    .map(({ shape }): [string, TriedRequest] => [
      shape.type.value,
      { good: { clusterId, ...n }, bad: { ...badCluster, ...badNode } },
    ]);
  const tried: Record<string, TriedRequest> = {
    ...Object.fromEntries(aboutNode),
    // Before those of the platform: a test sends them in this order, and the last ones end the cluster.
    ...featureBadRequests(clusterId, free),
    "configuration.analyse": {
      good: { clusterName: "Third", serverIds: free, clusterId: null, routed: false },
      bad: {
        clusterName: [...notNames, MISSING],
        ...servers,
        clusterId: notNull([...notUuids, nobody]),
        routed: flags,
      },
    },
    "packages.install": {
      good: { serverIds: free, enableRepository: false },
      bad: { ...servers, enableRepository: flags },
    },
    "agents.update": { good: { serverIds: free }, bad: servers },
    "servers.cure": {
      good: {
        clusterId,
        cures: [{ serverId: members[0], cure: { kind: "stop-unit", unit: "nginx" }, digest: "0".repeat(64) }],
      },
      bad: {
        clusterId: [...notNull(notUuids), nobody],
        cures: [...notLists, MISSING, []],
        "cures.*.serverId": [...notUuids, MISSING, nobody],
        "cures.*.digest": ["", "abc", MISSING],
      },
    },
    "firewall.prepare": {
      good: {
        clusterId,
        openings: [
          {
            serverId: members[0],
            protocol: "udp",
            port: 5405,
            lastPort: 5405,
            from: "192.0.2.11/32",
            to: "192.0.2.10",
          },
        ],
      },
      bad: {
        clusterId: [...notNull(notUuids), nobody],
        openings: [...notLists, MISSING, []],
        "openings.*.serverId": [...notUuids, MISSING, nobody],
        "openings.*.protocol": [...notChoices, MISSING],
        "openings.*.port": [...notWholeNumbers(1, 65_535), MISSING],
        "openings.*.lastPort": [...notWholeNumbers(5405, 65_535), MISSING],
        "openings.*.from": [...notSubnets, MISSING, "2001:db8::/64"],
        "openings.*.to": [...notAddresses, MISSING],
      },
    },
    "cluster.create": {
      good: { plan: planOf(known), secrets, confirmNoFencing: null },
      bad: {
        ...under("plan", { ...planFields, name: [...notNames, MISSING, "Shop"] }),
        "plan.nodes.*.serverId": [...notUuids, MISSING, nobody, refusedAt("plan.nodes.1.serverId", free[1])],
        "plan.fencing.enabled": [...flags, MISSING, refusedAt("confirmNoFencing", false)],
        ...secretFields,
        secrets: [...notRecords, MISSING],
        "secrets.*": [...notRecords, refusedAt("plan.fencing.devices.0.secretParameters.0", {})],
        confirmNoFencing: notNull(texts),
      },
    },
    "cluster.resume-create": { good: { clusterId }, bad: badCluster },
    "cluster.undo-create": { good: { clusterId }, bad: badCluster },
    "cluster.adopt": {
      good: { serverIds: free, name: "Third" },
      bad: { ...servers, name: [...notNames, "Shop"] },
    },
    "configuration.change": {
      good: { clusterId, expectedRevision: 1, edits: [fenceEdit], secrets, reason: "" },
      bad: {
        ...badCluster,
        ...badReason,
        expectedRevision: [...notRevisions, 2],
        edits: [...notLists, MISSING, [], Array.from({ length: 101 }, () => ({ type: "tell-events" }))],
        ...secretFields,
        secrets: [...notRecords, refusedAt("secrets.Other", { ...secrets, Other: { password: "x" } })],
        "secrets.*.*": notTexts,
      },
    },
    "configuration.revert": {
      good: { clusterId, expectedRevision: 1, revision: 1, reason: "" },
      bad: {
        ...badCluster,
        ...badReason,
        expectedRevision: [...notRevisions, 2],
        revision: [...notRevisions, 2],
      },
    },
    "cluster.take-over-changes": { good: { clusterId }, bad: badCluster },
    "cluster.put-back": { good: { clusterId }, bad: { ...badCluster, ...badReason } },
    "cluster.validate": { good: { clusterId }, bad: badCluster },
    "cluster.add-node": {
      good: {
        clusterId,
        serverId: free[0],
        interfaces: {
          Private: { adapter: "eth0", address: "198.51.100.30" },
          Public: { adapter: "eth1", address: "192.0.2.30" },
        },
        plugs: { Power: "outlet-3" },
        fenceDevices: [device("gamma")],
        secrets,
      },
      bad: {
        ...badCluster,
        serverId: [...notUuids, MISSING, nobody, members[0]],
        interfaces: [...notRecords, MISSING, {}],
        "interfaces.{key}": [...notNames.filter((each) => typeof each === "string"), unknownName],
        "interfaces.*.adapter": [...notAdapters, MISSING],
        "interfaces.*.address": [
          ...[...notAddresses, MISSING, "203.0.113.9", "198.51.100.10", "198.51.100.11"],
        ],
        plugs: [...notRecords, MISSING],
        "plugs.{key}": [
          ...notIds.filter((each) => typeof each === "string" && each !== "__proto__"),
          unknownName,
          "Web",
        ],
        "plugs.*": [...texts, " a", "a\\b"],
        fenceDevices: notLists,
        ...under("fenceDevices.*", deviceFields),
        ...secretFields,
        secrets: notRecords,
      },
    },
    "node.evict": {
      good: { clusterId, ...n, confirmName: "alpha", abandonData: false, reason: "Broken" },
      bad: { ...badCluster, ...badNode, ...typed, ...badRequiredReason, abandonData: flags },
    },
    "node.replace-server": {
      good: {
        clusterId,
        ...n,
        serverId: free[0],
        confirmName: "alpha",
        abandonData: false,
        reason: "Broken",
      },
      bad: {
        ...badCluster,
        ...badNode,
        ...typed,
        ...badRequiredReason,
        abandonData: flags,
        serverId: [...notUuids, MISSING, nobody],
      },
    },
    "group.create": {
      good: { clusterId, group: group("Mail", "alpha") },
      bad: {
        ...badCluster,
        ...under("group", groupFields),
        "group.name": [
          ...notNames,
          MISSING,
          Refusal,
          "understudy-alert",
          ...takenNames,
          refusedAt("group.resources.0.name", "Mail-One"),
        ],
        "group.resources.*.name": [
          ...notNames,
          MISSING,
          Refusal,
          ...takenNames,
          "Mail",
          refusedAt("group.resources.1.name", "Mail-Two"),
        ],
      },
    },
    "group.delete": {
      good: { clusterId, group: "Later", resources: ["Server"] },
      bad: { ...badCluster, ...groups, resources: notLists, "resources.*": notIds },
    },
    "application.delete": {
      good: {
        clusterId,
        application: "Later",
        groups: ["Later"],
        data: "keep",
        acceptUnknownCopies: false,
        confirmName: null,
        reason: "",
      },
      bad: {
        ...badCluster,
        application: [...notIds, MISSING, unknownName, "Server"],
        groups: [...notLists, MISSING],
        "groups.*": notIds,
        data: notChoices,
        acceptUnknownCopies: flags,
        confirmName: notNull(texts),
        ...badReason,
      },
    },
    "group.move": { good: { clusterId, ...g, ...n }, bad: { ...badCluster, ...groups, ...badNode } },
    "group.move-promoted": { good: { clusterId, ...g, ...n }, bad: { ...badCluster, ...groups, ...badNode } },
    "group.bring-online": { good: { clusterId, ...g }, bad: { ...badCluster, ...groups } },
    "group.take-offline": { good: { clusterId, ...g }, bad: { ...badCluster, ...groups } },
    "resource.create": {
      good: { clusterId, ...g, resource: triedResource("Cache", ["Address"]) },
      bad: {
        ...badCluster,
        group: [...notIds, MISSING, unknownName, "Server", "Alone", "Pool"],
        ...under("resource", resourceFields),
        "resource.name": [...notNames, MISSING, ...takenNames, "understudy-alert"],
        "resource.dependsOn.*": [...notNames, unknownName, "Database"],
      },
    },
    "resource.delete": { good: { clusterId, resource: "Log" }, bad: { ...badCluster, ...members_ } },
    "resource.bring-online": { good: { clusterId, ...r }, bad: { ...badCluster, ...members_ } },
    "resource.take-offline": { good: { clusterId, ...r }, bad: { ...badCluster, ...members_ } },
    "resource.clean": {
      good: { clusterId, ...r, node: null },
      bad: { ...badCluster, ...perhaps, node: notNull(perhaps.node ?? []) },
    },
    "group.clean": { good: { clusterId, ...g }, bad: { ...badCluster, group: groups.group ?? [] } },
    "cluster.clean": { good: { clusterId }, bad: badCluster },
    "cluster.replace-key": { good: { clusterId }, bad: badCluster },
    "resource.fail": {
      good: { clusterId, ...r, ...n },
      bad: { ...badCluster, ...perhaps, resource: [...notIds, MISSING, unknownName] },
    },
    "cluster.maintenance": { good: { clusterId, on: true }, bad: { ...badCluster, on: [...flags, MISSING] } },
    "node.maintenance": {
      good: { clusterId, ...n, on: true },
      bad: { ...badCluster, ...badNode, on: [...flags, MISSING] },
    },
    "group.maintenance": {
      good: { clusterId, ...g, on: true },
      bad: { ...badCluster, ...groups, on: [...flags, MISSING] },
    },
    "resource.maintenance": {
      good: { clusterId, ...r, on: true },
      bad: { ...badCluster, resource: [...notIds, MISSING, unknownName], on: [...flags, MISSING] },
    },
    "node.fence": {
      good: { clusterId, ...n, action: "reboot", confirmName: "alpha", reason: "Hangs" },
      bad: { ...badCluster, ...badNode, ...typed, ...badRequiredReason, action: [...notChoices, MISSING] },
    },
    "node.confirm-off": {
      good: { clusterId, ...n, confirmName: "alpha", reason: "Unplugged" },
      bad: { ...badCluster, ...badNode, ...typed, ...badRequiredReason },
    },
    "fencing.test": {
      good: { clusterId, device: "Power" },
      bad: { ...badCluster, device: [...notIds, MISSING, unknownName, "Server"] },
    },
    "cluster.start-service": { good: { clusterId }, bad: badCluster },
    "cluster.stop-service": { good: { clusterId, confirmName: "Shop" }, bad: { ...badCluster, ...typed } },
    "fencing.check": {
      good: { clusterId: null, serverIds: free, devices: [device("gamma", "delta")], secrets },
      bad: {
        ...servers,
        ...secretFields,
        clusterId: notNull([...notUuids, nobody]),
        devices: [...notLists, MISSING],
        ...under("devices.*", deviceFields),
      },
    },
    "cluster.approval": {
      // Already off: switched on, the others would wait.
      good: { clusterId, on: false, reason: "Tried" },
      bad: { ...badCluster, ...badRequiredReason, on: [...flags, MISSING] },
    },
    "cluster.release": { good: { clusterId }, bad: badCluster },
    "cluster.destroy": {
      good: { clusterId, confirmName: "Shop", reason: "Replaced" },
      bad: { ...badCluster, ...typed, ...badRequiredReason },
    },
  };
  return Object.fromEntries(
    Object.entries(tried).map(([name, { good, bad }]) => [
      name,
      {
        good: { id: "00000000-0000-4000-8000-000000000001", type: name, ...good },
        bad: { id: [...notUuids, MISSING], type, ...bad },
      },
    ]),
  );
}
