import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { fenceDelaySchema } from "@/protocol/fencing";
import { idSchema } from "@/protocol/names";
import { timingSchema } from "@/protocol/timing";

/** LAN-fast is proposed after so many days of measurements that all allow it. */
export const QUIET_DAYS = 7;

const proposalsSchema = z.strictObject({
  revision: z.number().int(),
  shortConsensus: timingSchema.nullable().describe("the present timing with the consensus of two nodes"),
  lanFast: timingSchema.nullable(),
  quietDays: z
    .number()
    .int()
    .nullable()
    .describe("measured so far; null: LAN-fast is no option for this cluster"),
  delays: z.array(z.strictObject({ device: z.string(), delay: fenceDelaySchema })),
  processes: z.array(z.string()).describe("resources that could have fast detection"),
  watches: z.array(z.strictObject({ group: z.string(), networks: z.array(z.string()) })),
});
export type Proposals = z.infer<typeof proposalsSchema>;

export const speedUpProtocol = {
  api: {
    /** Settings that would make this cluster's failover faster. Changes nothing. */
    getSpeedProposals: {
      audit: null,
      method: "get",
      path: "/api/v1/clusters/{id}/speed-proposals",
      params: z.strictObject({ id: idSchema }),
      query: z.strictObject({}),
      body: z.strictObject({}),
      answer: proposalsSchema,
    },
  },
} as const satisfies FeatureProtocol;
