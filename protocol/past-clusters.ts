import { z } from "zod";
import { idSchema, instantSchema } from "@/protocol/names";
import { pageQuery } from "@/protocol/page-query";

/** A cluster that was destroyed or released from the console. */
export const pastClusterSchema = z.strictObject({
  id: idSchema,
  name: z.string(),
  ended: z.enum(["destroyed", "released"]),
  endedAt: instantSchema,
  endedBy: z.string(),
  reason: z.string(),
  nodes: z.array(z.string()).describe("empty: its last revision is not kept"),
});
export type PastCluster = z.infer<typeof pastClusterSchema>;

const none = z.strictObject({});

/** Endpoints of past clusters, part of the table in api.ts. Their history has the same endpoint as that of any cluster. */
export const pastClustersApi = {
  /** Only clusters that the user may see, the latest first. Without `limit`, all. */
  listPastClusters: {
    audit: null,
    method: "get",
    path: "/api/v1/past-clusters",
    params: none,
    query: pageQuery(idSchema),
    body: none,
    answer: z.array(pastClusterSchema),
  },
  /** Problem `cluster.unknown`. */
  getPastCluster: {
    audit: null,
    method: "get",
    path: "/api/v1/past-clusters/{id}",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: none,
    answer: pastClusterSchema.extend({
      /** The last configuration of its nodes, secrets masked; null: not kept. */
      last: z.strictObject({ revision: z.number(), corosyncConf: z.string(), cib: z.string() }).nullable(),
    }),
  },
} as const;
