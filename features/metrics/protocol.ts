import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";

const none = z.strictObject({});

/** The endpoint that Prometheus reads, part of the API's table. */
const metricsApi = {
  /** What the caller may see, in Prometheus' text format. docs/reference/metrics.md describes the metrics. */
  readMetrics: {
    file: true,
    audit: null,
    method: "get",
    path: "/metrics",
    params: none,
    query: none,
    body: none,
    answer: z.strictObject({
      name: z.literal("metrics.txt"),
      type: z.literal("text/plain; version=0.0.4; charset=utf-8"),
      text: z.string(),
    }),
  },
} as const;

export const metricProtocol = {
  api: metricsApi,
} as const satisfies FeatureProtocol;
