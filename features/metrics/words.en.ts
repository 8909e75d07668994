/** English texts about metrics. */
export const metrics = {
  hint: "Prometheus reads the clusters' state at this address, with a viewer's token:",
};

export const metricWords = {
  screens: { metrics },
} as const;
