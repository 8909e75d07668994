import type * as en from "@/features/performance/words.en";

/** Chinese texts about the load of nodes. */
const nodePerformance: typeof en.nodePerformance = {
  verbs: { performance: "性能" },
  title: "{name} 的性能",
  nodes: "要显示的节点",
  hours: "{count} 小时",
  none: "{node} 最近一天没有上报负载。首次采样需要一分钟。如果一直没有数据，请检查其代理是否已连接且为最新版本。",
  fresh: "每分钟采样一次。距上次采样：",
  stale: "{node} 当前没有上报负载。距上次采样：",
  time: "时间",
  lastMinute: "最近一分钟的负载",
  short: { cpu: "CPU {percent} %", memory: "内存 {percent} %" },
  cpu: "处理器",
  memory: "内存",
  network: "网络流量",
  disks: "磁盘吞吐量",
  space: "磁盘空间使用率",
  line: {
    cpuPercent: "使用率",
    memoryUsed: "已用",
    received: "接收",
    sent: "发送",
    diskRead: "读取",
    diskWritten: "写入",
  },
  column: { mountPoint: "文件系统", size: "容量", free: "可用" },
};

const performancePhrases: Record<keyof typeof en.performancePhrases, string> = {
  "attention.disk-filling": "按当前的增长速度，{node} 上的 {path} 将在一天内写满。请清理空间或扩容。",
  "attention.disk-low": "{node} 上的 {path} 使用率已超过 90%。请清理空间或扩容。",
};

const performancePages: typeof en.performancePages = { performance: "性能" };

const performanceRemedies: typeof en.performanceRemedies = { performance: "查看性能" };

export const performanceWords = {
  screens: { nodePerformance },
  phrases: performancePhrases,
  remedies: performanceRemedies,
  pages: performancePages,
  purposes: { performance: "各节点的处理器、内存、磁盘和网络负载。" },
};
