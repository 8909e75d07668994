import { z } from "zod";
import { filterSchema } from "@/features/firewalls/protocol-rules";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { cibIdSchema, idSchema, instantSchema, ipAddressSchema, subnetSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { phraseSchema } from "@/protocol/problem";

const MOST_OPENINGS = 5000;
export const portSchema = z.number().int().min(1).max(65_535);
export const clientsSchema = z.array(subnetSchema).max(16);
const protocolSchema = z.enum(["tcp", "udp"]);
const kindSchema = z.enum(["firewalld", "ufw", "nftables", "iptables"]);
export type FirewallKind = z.infer<typeof kindSchema>;

/** One rule that lets connections in. */
const openingSchema = z.strictObject({
  protocol: protocolSchema,
  port: portSchema,
  lastPort: portSchema,
  from: subnetSchema,
  to: ipAddressSchema,
});
export type Opening = z.infer<typeof openingSchema>;

export const clientPortsSchema = z
  .array(
    openingSchema
      .pick({ protocol: true, port: true, lastPort: true })
      .refine(({ port, lastPort }) => port <= lastPort, {
        path: ["lastPort"],
        error: "firewall.range-reversed",
      }),
  )
  .max(32);

/** A rule that the agent has added. */
export const openedSchema = openingSchema.extend({
  plannedAt: instantSchema
    .nullable()
    .describe("when it was opened for a planned change; null: it is or was needed"),
  witnessOf: idSchema.nullable().describe("the cluster that uses this server as its witness"),
});
export type Opened = z.infer<typeof openedSchema>;

const hostFirewallSchema = z.strictObject({
  kind: kindSchema.nullable().describe("null: none, or unknown"),
  filters: z.array(filterSchema).nullable().describe("null: unreadable. The API never shows them"),
  opened: z.array(openedSchema),
  unsaved: z
    .strictObject({ running: filterSchema, saved: filterSchema })
    .optional()
    .describe(
      "what firewalld's zones accept now and after a restart, if that differs. The API never shows it",
    ),
  /** Only DRBD's files have the addresses and ports of replicated disks. */
  disks: z.array(
    z.strictObject({
      resource: z.string(),
      ends: z.array(z.strictObject({ address: z.string(), port: z.number() })).max(64),
      isEncrypted: z.literal(true).optional(),
    }),
  ),
});
export type HostFirewall = z.infer<typeof hostFirewallSchema>;

const cellSchema = z.strictObject({
  serverId: idSchema,
  state: z.enum(["open", "limited", "closed", "unknown"]).describe("limited: open for some sources only"),
  sources: z.array(z.string()).describe("for which a limited port is open"),
  isOurs: z.boolean().describe("the agent has added a rule for it"),
  isUnsaved: z
    .boolean()
    .optional()
    .describe("open only by a runtime rule of firewalld, which a restart loses"),
  missing: z.array(openingSchema).describe("the rules that would open it"),
});
export type PortCell = z.infer<typeof cellSchema>;

const rowSchema = z.strictObject({
  id: z.string(),
  purpose: phraseSchema,
  ports: z.string().nullable().describe("protocol and port, or range of ports; null: unknown"),
  from: z.array(z.string()).describe("empty: clients"),
  group: z.string().optional().describe("the group whose ports the edit `set-client-ports` can list"),
  cells: z.array(cellSchema).describe("one for each server that needs it"),
});
export type PortRow = z.infer<typeof rowSchema>;

const tableSchema = z.strictObject({
  servers: z.array(
    z.strictObject({
      serverId: idSchema,
      name: z.string(),
      firewall: z.enum([...kindSchema.options, "none", "unknown"]),
      commands: z.array(z.string()).describe("open its closed ports, where the agent cannot"),
    }),
  ),
  rows: z.array(rowSchema),
});
export type PortTable = z.infer<typeof tableSchema>;

/** Whether the agent can add rules to this firewall. */
export const isManaged = (kind: string | null | undefined): kind is "firewalld" | "ufw" =>
  kind === "firewalld" || kind === "ufw";

const none = z.strictObject({});
const endpoint = { audit: null, params: z.strictObject({ id: idSchema }), query: none, answer: tableSchema };

export const firewallApi = <Request extends z.ZodType>(request: Request) =>
  ({
    /** The ports that a cluster needs, with their state on each server. */
    listPorts: { ...endpoint, method: "get", path: "/api/v1/clusters/{id}/ports", body: none },
    /** The further ports that an operation would need. Changes nothing. */
    previewPorts: { ...endpoint, method: "post", path: "/api/v1/clusters/{id}/port-preview", body: request },
    /** The ports that servers need to form a cluster, or to join one. Changes nothing. */
    previewNodePorts: {
      ...endpoint,
      method: "post",
      path: "/api/v1/port-preview",
      params: none,
      body: z.strictObject({
        serverIds: z.array(idSchema).min(1).max(16),
        clusterId: idSchema.nullable().default(null),
      }),
    },
  }) as const;

const operations = [
  /** Opens the ports that a cluster needs. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("firewall.open"),
      rows: z
        .array(z.string().max(500))
        .max(1000)
        .optional()
        .describe("ids from the list of ports; missing: all"),
      clients: clientsSchema
        .default([])
        .describe("empty: as on the other nodes, or else the subnet of each application's address"),
    }),
    cancellation: "short",
    commands: "commands.none-firewall",
  }),
  /** Opens the ports of a preview. They are closed again if no cluster needs them within a day. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      type: z.literal("firewall.prepare"),
      clusterId: idSchema.nullable().default(null).describe("null: the servers will form a new cluster"),
      openings: z
        .array(openingSchema.extend({ serverId: idSchema }))
        .min(1)
        .max(MOST_OPENINGS),
    }),
    cancellation: "short",
    commands: "commands.none-firewall",
  }),
  /** Connects to the needed TCP ports from the other nodes. */
  operationEntry({
    request: z.strictObject({ id: idSchema, clusterId: idSchema, type: z.literal("firewall.probe") }),
    cancellation: "possible",
    commands: "commands.none-check",
  }),
] as const;

const edits = [
  z
    .strictObject({
      type: z.literal("set-client-ports"),
      group: cibIdSchema,
      ports: clientPortsSchema.describe("empty: the console derives them again, and closes no rule"),
    })
    .describe("the ports that clients use at a group's addresses"),
] as const;

const openedList = z.array(openedSchema).max(MOST_OPENINGS);

const tasks = {
  /** Adds these rules to the running and the permanent configuration, all or none. Safe to repeat. */
  "firewall.open": { input: z.strictObject({ openings: openedList }), result: none },
  /** Removes recorded rules, and updates the records of others. It never adds a rule. */
  "firewall.follow": { input: z.strictObject({ close: openedList, update: openedList }), result: none },
  /** Opens a TCP connection, and closes it without sending anything. */
  "firewall.probe": {
    input: z.strictObject({ to: ipAddressSchema, port: portSchema }),
    result: z.strictObject({ outcome: z.enum(["connected", "refused", "blocked"]) }),
    isParallel: true,
  },
} as const;

export const firewallProtocol = {
  operations,
  edits,
  tasks,
  /** null: the server has no firewall, and no rule of ours. */
  report: { firewall: hostFirewallSchema.nullable().optional() },
  attention: { "port-closed": "group-no-standby", "port-unsaved": "group-no-standby" },
  remedies: [z.strictObject({ do: z.literal("open-ports") })],
} as const satisfies FeatureProtocol;
