import { z } from "zod";
import { featureOperations } from "@/features/protocol";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { emergencySchema } from "@/protocol/danger";
import {
  fenceDeviceDefinitionSchema,
  groupDefinitionSchema,
  resourceDefinitionSchema,
  secretsSchema,
} from "@/protocol/definition";
import { editSchema } from "@/protocol/edit";
import { fenceActionSchema } from "@/protocol/fence-action";
import {
  adapterNameSchema,
  cibIdSchema,
  idSchema,
  instantSchema,
  ipAddressSchema,
  nodeNameSchema,
  objectNameSchema,
  revisionSchema,
  textSchema,
  typedNameSchema,
} from "@/protocol/names";
import type { TypeOf } from "@/protocol/operation-entry";
import { problemSchema } from "@/protocol/problem";
import { stepSchema } from "@/protocol/step";

/** What a user asks for. The id is made in the browser, so a retry is the same operation. */
const operation = { id: idSchema };
const onCluster = { ...operation, clusterId: idSchema };
const onGroup = { ...onCluster, group: cibIdSchema };
const onResource = { ...onCluster, resource: cibIdSchema };
const onNode = { ...onCluster, node: nodeNameSchema };
const abandonData = z
  .boolean()
  .optional()
  .describe("gives up the copies of data on a node that does not answer, even the only current one");
/** The reason of a request. A dangerous operation is refused without one (server/access). */
const why = { reason: textSchema.max(500).default("") };

export const operationRequestSchema = z.discriminatedUnion("type", [
  /** Checks of servers before (or after) they are a cluster; its steps are the checks. */
  z.strictObject({
    ...operation,
    type: z.literal("configuration.analyse"),
    clusterName: objectNameSchema,
    serverIds: z.array(idSchema).min(1).max(16),
    /** Set when servers are to be added to this cluster. */
    clusterId: idSchema.nullable().default(null),
    /** The servers may be in different subnets, as in the zones of a cloud. */
    routed: z.boolean().optional(),
  }),
  z.strictObject({
    ...operation,
    type: z.literal("packages.install"),
    serverIds: z.array(idSchema).min(1).max(16),
    enableRepository: z
      .boolean()
      .optional()
      .describe("enables the distribution's repository for clusters, if it is needed and free"),
  }),
  /** The console's own agent in place of theirs, one server after the other in this order; until the first that fails. */
  z.strictObject({
    ...operation,
    type: z.literal("agents.update"),
    serverIds: z.array(idSchema).min(1).max(16),
  }),
  z.strictObject({
    ...operation,
    type: z.literal("cluster.create"),
    plan: clusterPlanSchema,
    secrets: secretsSchema,
    /** Must be the cluster's name when fencing is off: the typed confirmation. */
    confirmNoFencing: typedNameSchema.nullable().default(null),
  }),
  /** Goes on with (or undoes) a cluster.create that failed midway. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.resume-create") }),
  z.strictObject({ ...onCluster, type: z.literal("cluster.undo-create") }),
  /** A cluster that runs on these servers already, made elsewhere: read and recorded, nothing on them changed. */
  z.strictObject({
    ...operation,
    type: z.literal("cluster.adopt"),
    serverIds: z.array(idSchema).min(1).max(16),
    /** What the console calls it; missing: as corosync.conf does, with a number if that name is taken. */
    name: objectNameSchema.optional(),
  }),
  ...featureOperations.map(({ request }) => request),
  /** Checks of a running cluster; changes nothing, its steps are the checks. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.validate") }),
  /** Edits of the definition, all together or none; refused when it is at another revision than the editor saw. */
  z.strictObject({
    ...onCluster,
    type: z.literal("configuration.change"),
    expectedRevision: revisionSchema,
    edits: z.array(editSchema).min(1).max(100),
    /** Secrets of the fence devices that the edits name. Omitted secrets are kept. */
    secrets: secretsSchema.default({}),
    ...why,
  }),
  /** The configuration of an earlier revision again; nodes and networks stay as they are. */
  z.strictObject({
    ...onCluster,
    type: z.literal("configuration.revert"),
    expectedRevision: revisionSchema,
    revision: revisionSchema,
    ...why,
  }),
  /** Changes made with other tools become part of the definition; or the cluster is put back to the definition. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.take-over-changes") }),
  z.strictObject({ ...onCluster, type: z.literal("cluster.put-back"), ...why }),
  /** The console lets go of a cluster, which goes on by itself: the opposite of cluster.adopt. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.release") }),
  /** Whether the cluster's dangerous operations wait for a second person's approval. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.approval"), on: z.boolean(), ...why }),
  z.strictObject({ ...onCluster, type: z.literal("cluster.destroy"), confirmName: typedNameSchema, ...why }),
  z.strictObject({
    ...onCluster,
    type: z.literal("cluster.add-node"),
    serverId: idSchema,
    /** Adapter and address on each network of the cluster, by network name. */
    interfaces: z.record(
      objectNameSchema,
      z.strictObject({ adapter: adapterNameSchema, address: ipAddressSchema }),
    ),
    /** What each fence device calls the new node. */
    plugs: z.record(cibIdSchema, textSchema),
    /** Devices that fence only the new node, such as its management board. */
    fenceDevices: z.array(fenceDeviceDefinitionSchema).max(4).default([]),
    secrets: secretsSchema.default({}),
  }),
  z.strictObject({
    ...onNode,
    type: z.literal("node.evict"),
    confirmName: typedNameSchema,
    abandonData,
    ...why,
  }),
  /** Replaces the server of a node with another server that has already joined the console. */
  z.strictObject({
    ...onNode,
    type: z.literal("node.replace-server"),
    abandonData,
    serverId: idSchema,
    confirmName: typedNameSchema,
    ...why,
  }),
  z.strictObject({ ...onCluster, type: z.literal("group.create"), group: groupDefinitionSchema }),
  z.strictObject({
    ...onGroup,
    type: z.literal("group.delete"),
    /** Resources that the user confirmed to delete with the group. If the group has others, nothing is deleted. */
    resources: z.array(cibIdSchema).max(1000).default([]),
  }),
  /** Deletes an application with all its groups and rules, and removes what the console set up for it on the nodes. */
  z.strictObject({
    ...onCluster,
    type: z.literal("application.delete"),
    application: cibIdSchema,
    /** Groups that the user confirmed to delete. If the application has others, nothing is deleted. */
    groups: z.array(cibIdSchema).max(1000),
    data: z.enum(["keep", "erase"]).default("keep"),
    /** The data may be kept although it is unknown which copy is the newest. */
    acceptUnknownCopies: z.boolean().default(false),
    /** The application's name. Only erasing needs it. */
    confirmName: typedNameSchema.nullable().default(null),
    ...why,
  }),
  z.strictObject({ ...onGroup, type: z.literal("group.move"), node: nodeNameSchema }),
  /** The promoted role of a promotable clone goes to another of its nodes. */
  z.strictObject({ ...onGroup, type: z.literal("group.move-promoted"), node: nodeNameSchema }),
  z.strictObject({ ...onGroup, type: z.literal("group.bring-online") }),
  z.strictObject({ ...onGroup, type: z.literal("group.take-offline") }),
  z.strictObject({ ...onGroup, type: z.literal("resource.create"), resource: resourceDefinitionSchema }),
  z.strictObject({ ...onResource, type: z.literal("resource.delete") }),
  z.strictObject({ ...onResource, type: z.literal("resource.bring-online") }),
  z.strictObject({ ...onResource, type: z.literal("resource.take-offline") }),
  /** Forgets its failures, on one node or on all. */
  z.strictObject({
    ...onResource,
    type: z.literal("resource.clean"),
    node: nodeNameSchema.nullable().default(null),
  }),
  /** Clears the failures of all resources of a group, on all nodes. */
  z.strictObject({ ...onGroup, type: z.literal("group.clean") }),
  /** Forgets all failures of all resources of the cluster. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.clean") }),
  /** A new key for what the nodes say to each other, on all of them at once, while everything runs. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.replace-key") }),
  /** Tells the cluster that it failed on the node, and waits for what the cluster makes of that. */
  z.strictObject({ ...onResource, type: z.literal("resource.fail"), node: nodeNameSchema }),
  /** In maintenance Pacemaker looks at nothing and acts on nothing: no failover. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.maintenance"), on: z.boolean() }),
  z.strictObject({ ...onNode, type: z.literal("node.maintenance"), on: z.boolean() }),
  z.strictObject({ ...onGroup, type: z.literal("group.maintenance"), on: z.boolean() }),
  z.strictObject({ ...onResource, type: z.literal("resource.maintenance"), on: z.boolean() }),
  z.strictObject({ ...onNode, type: z.literal("node.pause") }),
  z.strictObject({ ...onNode, type: z.literal("node.drain") }),
  z.strictObject({ ...onNode, type: z.literal("node.resume") }),
  z.strictObject({ ...onNode, type: z.literal("node.start-service") }),
  z.strictObject({ ...onNode, type: z.literal("node.stop-service") }),
  /** The cluster's own fencing, asked for by a person: restarts the server hard, or switches it off or on. */
  z.strictObject({
    ...onNode,
    type: z.literal("node.fence"),
    action: fenceActionSchema,
    /** Must be the node's name, but for "on". */
    confirmName: typedNameSchema,
    ...why,
  }),
  /**
   * A person says that a node is off, where nothing else could make sure of it: the cluster believes it and takes its
   * groups over. Wrong, it costs the data that both then write.
   */
  z.strictObject({
    ...onNode,
    type: z.literal("node.confirm-off"),
    confirmName: typedNameSchema,
    ...why,
  }),
  /** Asks a fence device from every node for the power of every node it fences, and keeps what came of it. */
  z.strictObject({ ...onCluster, type: z.literal("fencing.test"), device: cibIdSchema }),
  /** Corosync and Pacemaker on all nodes; what the cluster serves stops with them. */
  z.strictObject({ ...onCluster, type: z.literal("cluster.start-service") }),
  z.strictObject({ ...onCluster, type: z.literal("cluster.stop-service"), confirmName: typedNameSchema }),
  /** Asks every fence device for the status of its plugs, from every node. */
  z.strictObject({
    ...operation,
    type: z.literal("fencing.check"),
    clusterId: idSchema.nullable(),
    serverIds: z.array(idSchema).min(1).max(16),
    devices: z.array(fenceDeviceDefinitionSchema),
    secrets: secretsSchema,
  }),
]);
export type OperationRequest = z.infer<typeof operationRequestSchema>;
export type OperationRequestInput = z.input<typeof operationRequestSchema>;
export type OperationType = OperationRequest["type"];
export type FeatureOperationType = TypeOf<typeof featureOperations>;
export type PlatformOperationType = Exclude<OperationType, FeatureOperationType>;
export type RequestOf<T extends OperationType> = Extract<OperationRequest, { type: T }>;

/** The type of an operation, for messages and tables that must cover all of them. */
export const operationTypeSchema = z.enum(
  operationRequestSchema.options.map((option) => option.shape.type.value) as [
    OperationType,
    ...OperationType[],
  ],
);

const common = {
  id: idSchema,
  type: operationTypeSchema,
  clusterId: idSchema.nullable(),
  /** Names for lists: what it acts on ("Web", "alpha"). */
  subject: z.string(),
  /** Types of the edits of a configuration change, each once. Missing: another operation, or one of an older version. */
  edits: z.array(z.string()).optional(),
  /** Of `node.fence`, which also switches nodes on. */
  fenceAction: fenceActionSchema.optional(),
  target: z.string().nullable().describe("where it goes, e.g. the node of a move"),
  requestedBy: z.string(),
  requestedAt: instantSchema,
  steps: z.array(stepSchema),
  /** The approver; missing: it needed no approval, or has none yet. */
  approvedBy: z.string().optional(),
  /** It started without approval, because an owner had named all its dangers as emergencies. */
  emergency: emergencySchema.optional(),
  /** The second person, who acknowledged this emergency afterwards. */
  acknowledgedBy: z.string().optional(),
};

/** An operation as it stands. Each state has only its own fields. */
export const operationSchema = z.discriminatedUnion("state", [
  /** Not started: a second person must approve it before it expires. `request` is the original request. */
  z.strictObject({
    ...common,
    state: z.literal("waiting"),
    request: operationRequestSchema,
    expiresAt: instantSchema,
  }),
  z.strictObject({ ...common, state: z.literal("accepted") }),
  z.strictObject({
    ...common,
    state: z.literal("running"),
    startedAt: instantSchema,
    /** The user who cancelled it; it ends at the next safe moment. */
    cancelledBy: z.string().optional(),
  }),
  z.strictObject({
    ...common,
    state: z.literal("succeeded"),
    startedAt: instantSchema,
    endedAt: instantSchema,
    /** How long the group was not wholly online, from the nodes' own records; null: not measured or no outage. */
    outageMs: z.number().nullable(),
  }),
  z.strictObject({
    ...common,
    state: z.literal("failed"),
    startedAt: instantSchema.nullable(),
    endedAt: instantSchema,
    problem: problemSchema,
  }),
  /** The agent or the console was lost while it ran: it may or may not have been done. */
  z.strictObject({
    ...common,
    state: z.literal("unknown"),
    startedAt: instantSchema.nullable(),
    endedAt: instantSchema,
    problem: problemSchema,
  }),
]);
export type Operation = z.infer<typeof operationSchema>;
export const operationStateSchema = z.enum(
  operationSchema.options.map((option) => option.shape.state.value) as [OperationState, ...OperationState[]],
);
export type OperationState = Operation["state"];
export type WaitingOperation = Extract<Operation, { state: "waiting" }>;

type WithoutId<T> = T extends unknown ? Omit<T, "id"> : never;
export type RequestDraft = WithoutId<OperationRequestInput>;
