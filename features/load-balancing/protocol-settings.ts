import { z } from "zod";
import {
  adapterNameSchema,
  cibIdSchema,
  ipAddressSchema,
  nodeNameSchema,
  textSchema,
} from "@/protocol/names";

export const DEFAULT_WEIGHT = 50;
export const MOST_RULES = 8;
export const MOST_ROUTES = 8;

export const mechanismSchema = z.enum(["shares", "haproxy"]);
export type Mechanism = z.infer<typeof mechanismSchema>;

const portSchema = z.number().int().min(1).max(65535);
const hostSchema = z.string().regex(/^([A-Za-z0-9][A-Za-z0-9_.-]{0,252})?$/, { error: "farm.host-invalid" });
const pathSchema = z.string().regex(/^\/[A-Za-z0-9_./~%?=&:@+,;-]{0,499}$/, { error: "url-path.invalid" });

const routeSchema = z.strictObject({
  host: hostSchema.default("").describe("empty: any"),
  path: pathSchema.default("/").describe("how the path begins"),
  servers: z.array(nodeNameSchema).min(1).max(16),
});

export const ruleSchema = z.strictObject({
  protocol: z
    .enum(["tcp", "udp", "both", "http", "https"])
    .describe("http and https: HAProxy reads the requests"),
  from: portSchema,
  to: portSchema,
  mode: z
    .enum(["multiple", "single"])
    .default("multiple")
    .describe("single: the highest weight gets everything"),
  affinity: z.enum(["none", "single", "network", "cookie"]).default("none"),
  weights: z
    .record(nodeNameSchema, z.number().int().min(1).max(100))
    .default({})
    .describe(`missing: ${DEFAULT_WEIGHT}`),
  serverPort: portSchema.nullable().default(null).describe("null: the port that the client used"),
  certificate: z
    .string()
    .regex(/^(\/[A-Za-z0-9_./@+-]{1,255})?$/, { error: "farm.certificate-invalid" })
    .default("")
    .describe("for https: a PEM file with certificate and key on every server"),
  routes: z.array(routeSchema).max(MOST_ROUTES).default([]).describe("the first match chooses the servers"),
});
export type Rule = z.infer<typeof ruleSchema>;
export const readsHttp = ({ protocol }: Pick<Rule, "protocol">): boolean =>
  protocol === "http" || protocol === "https";

export const checkSchema = z.strictObject({
  kind: z.enum(["http", "https", "tcp"]),
  port: portSchema,
  host: hostSchema.default(""),
  path: pathSchema.default("/"),
  text: textSchema.max(200).default("").describe("must be in the first 15 kB of the page"),
  samePage: z.boolean().default(false).describe("warn if the page differs between servers"),
});

const overlap = (one: Rule, other: Rule): boolean =>
  one.from <= other.to &&
  other.from <= one.to &&
  ([one.protocol, other.protocol].includes("both") ||
    (one.protocol === "udp") === (other.protocol === "udp"));

export const settingsShape = {
  servers: z.array(nodeNameSchema).min(2, { error: "farm.two-servers" }).max(16),
  rules: z.array(ruleSchema).min(1).max(MOST_RULES),
  check: checkSchema,
  serviceGroup: cibIdSchema
    .nullable()
    .default(null)
    .describe("the clone that runs the service; it stops after the farm"),
};

/** What can change while a farm serves. */
export const settingsSchema = z.strictObject(settingsShape).superRefine(({ servers, rules }, context) => {
  const refuse = (message: string, ...path: (string | number)[]) =>
    context.addIssue({ code: "custom", message, path });
  if (new Set(servers).size < servers.length) refuse("node.taken", "servers");
  for (const [i, rule] of rules.entries()) {
    if (rule.to < rule.from) refuse("farm.range-reversed", "rules", i, "to");
    if (rules.slice(0, i).some((other) => overlap(rule, other)))
      refuse("farm.ports-overlap", "rules", i, "from");
    if ((rule.protocol === "https") !== (rule.certificate !== ""))
      refuse("farm.certificate-invalid", "rules", i, "certificate");
    if (!readsHttp(rule) && rule.affinity === "cookie") refuse("farm.needs-http", "rules", i, "affinity");
    if (!readsHttp(rule) && rule.routes.length > 0) refuse("farm.needs-http", "rules", i, "routes");
    if (Object.keys(rule.weights).some((node) => !servers.includes(node)))
      refuse("farm.not-a-server", "rules", i, "weights");
    for (const [j, route] of rule.routes.entries())
      if (route.servers.some((node) => !servers.includes(node)))
        refuse("farm.not-a-server", "rules", i, "routes", j, "servers");
  }
});
export type FarmSettings = z.infer<typeof settingsSchema>;

/** A server as the resource agent knows it. */
export const memberSchema = z.strictObject({
  node: nodeNameSchema,
  adapter: adapterNameSchema,
  address: ipAddressSchema,
  drained: z.boolean(),
});
export type Member = z.infer<typeof memberSchema>;
