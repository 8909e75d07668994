import type { metrics as english } from "@/features/metrics/words.en";

const metrics: typeof english = {
  hint: "Prometheus 可使用查看者令牌从此地址采集群集状态：",
};

export const metricWords = {
  screens: { metrics },
};
