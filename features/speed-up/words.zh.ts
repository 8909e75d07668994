const speedUp = {
  title: "加快故障转移",
  verbs: { "speed-up": "加快故障转移…" },
  line: "有 {count} 项设置可以加快故障转移。",
  intro: "请选择要更改的设置。服务会继续运行。",
  nothing: "目前没有适用于此群集的建议。",
  offer: {
    delays: "节点已断电时跳过隔离延迟",
    processes: "进程结束时立即发现",
    watches: "节点与客户端网络断开时转移到其他节点",
    shortConsensus: "无响应的节点在 {seconds, number} 秒后判定为失联",
    lanFast: "使用“局域网快速”：无响应的节点在 {seconds, number} 秒后判定为失联",
  },
  about: {
    delays: "适用于 {names}。节点仍通电时，延迟保持不变。",
    processes: "适用于 {names}。此后在控制台之外重启服务会计为一次故障。",
    watches: "适用于 {names}。如果所有节点都与该网络断开，则不会移动。",
    shortConsensus:
      "两个节点很快就能达成一致。但主机停顿超过 {pause, number} 秒时，被隔离前可用于恢复的时间会更短。",
    lanFast:
      "主机和网络已平稳运行 {days} 天。主机停顿 {pause, number} 秒（例如创建快照或实时迁移时）即会被隔离。",
  },
  untimed: "请测试隔离设备，以确定节点已断电时能否跳过隔离延迟。",
  measuring: "主机和网络 {needed} 天内没有较长停顿后，会建议使用“局域网快速”。目前已有 {days} 天。",
};

export const speedUpWords = { screens: { speedUp } };
