/** English texts about the load of nodes. */
export const nodePerformance = {
  verbs: { performance: "Performance" },
  title: "Performance of {name}",
  nodes: "Node to show",
  hours: "{count} h",
  none: "{node} has reported no load in the last day. The first sample takes a minute. If none comes, check that its agent is connected and up to date.",
  fresh: "One sample per minute. Age of the last one:",
  stale: "{node} does not report its load now. Age of the last sample:",
  time: "Time",
  lastMinute: "Load in the last minute",
  short: { cpu: "CPU {percent} %", memory: "RAM {percent} %" },
  cpu: "Processor",
  memory: "Memory",
  network: "Network traffic",
  disks: "Disk traffic",
  space: "Used disk space",
  line: {
    cpuPercent: "Busy",
    memoryUsed: "Used",
    received: "Received",
    sent: "Sent",
    diskRead: "Read",
    diskWritten: "Written",
  },
  column: { mountPoint: "File system", size: "Size", free: "Free" },
};

export const performancePhrases = {
  "attention.disk-filling":
    "File system {path} on {node} will be full within a day if it keeps filling at this rate. Free up space or enlarge it.",
  "attention.disk-low": "File system {path} on {node} is more than 90 % full. Free up space or enlarge it.",
} as const;

const purposes = { performance: "Processor, memory, disks and network of each node." };

export const performancePages = { performance: "Performance" };

export const performanceRemedies = { performance: "Show Performance" };

export const performanceWords = {
  screens: { nodePerformance },
  phrases: performancePhrases,
  remedies: performanceRemedies,
  pages: performancePages,
  purposes,
} as const;
