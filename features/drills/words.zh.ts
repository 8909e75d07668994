import type { drillPhrases as phrases } from "@/features/drills/words.en";

const drills = {
  title: "{name} 的演练",
  verbs: {
    "start-drill": "开始演练…",
    "schedule-drill": "安排演练…",
    drills: "演练",
  },
  start: "开始演练…",
  schedule: "安排演练…",
  startTitle: "在 {name} 中开始演练",
  scheduleTitle: "在 {name} 中安排演练",
  run: "开始演练",
  keep: "安排演练",
  failure: "制造的故障",
  kind: {
    move: "手动移动组",
    "service-killed": "服务进程被强制终止",
    "service-hung": "服务挂起",
    "cable-pulled": "网线被拔掉",
    partition: "节点与其他节点失去联系",
    "node-crash": "节点崩溃",
    "console-off": "控制台与代理断开连接",
    "clock-changed": "节点时钟被拨快",
    "replication-cut": "复制链路中断",
    "disk-failed": "节点磁盘故障",
  },
  will: {
    move: "{group} 将移动到 {node}，与“移动组”相同。它在当前节点上会正常停止。",
    "service-killed":
      "{resource} 的主进程及其启动的所有进程将被强制终止。不会通知 Pacemaker，故障须由它自行发现。",
    "service-hung":
      "{resource} 的进程将被挂起 {seconds} 秒：保持连接但不作任何应答。之后若进程仍在，则继续运行。",
    "cable-pulled":
      "{node} 在网络 {network} 上的网卡将被停用 {seconds} 秒，如同拔掉网线。之后恢复其地址和路由。",
    partition:
      "在 {seconds} 秒内，{node} 与其他节点之间在所有网络上的通信全部丢弃。其中一方将被隔离：该服务器会强制重启，其上未保存的数据会丢失。",
    "node-crash":
      "{node} 将立即重启，不停止也不保存任何内容。其上未保存的数据会丢失。其他节点会隔离它并接管它的组。",
    "console-off":
      "控制台将断开与此群集各代理的连接，并在 {seconds} 秒内不接受新连接。不会有任何故障：此演练证明群集无需控制台也能运行。",
    "clock-changed":
      "{node} 的时钟将被拨快 {minutes, number} 分钟。群集时间必须将其校正，且不影响任何服务。若 {limit, number} 秒后时钟仍不正确，则演练不通过，并由节点自身校正时钟，即使控制台和代理都已停止。",
    "replication-cut":
      "{node} 将丢弃 {resource} 的复制流量 {seconds} 秒。写入会暂停数秒，重新同步完成前数据只有一份副本。",
    "disk-failed":
      "{resource} 在 {node} 上的磁盘将断开 {seconds} 秒。组可能发生转移，重新同步完成前数据只有一份副本。",
  },
  undone: "时间一到，节点自身就会撤销故障，即使控制台和代理都已停止。重启也会撤销故障。",
  group: "组",
  resource: "资源",
  node: "节点",
  network: "网络",
  target: "移动到",
  seconds: "持续时间（秒）",
  secondsError: "请输入 5 到 300 的整数秒。",
  promised: "允许的最长中断时间（毫秒）",
  promisedHint: "服务没有应答的时间总和。",
  promisedError: "请输入 10 到 600000 的整数毫秒。",
  measured: "测量对象",
  measuredHint: "本控制台所在的计算机充当客户端：每 10 毫秒用一个新连接请求每个服务一次。",
  port: "{group} 在 {address} 的端口",
  portError: "请输入 1 到 65535 的端口。",
  noAddresses: "没有组具有客户端可用的地址。请先为某个组添加地址（IPaddr2）。",
  nothingChosen: "请至少选择一个要测量的服务。",
  ready: "群集已准备好进行此演练。",
  notReady: "群集尚未准备好进行此演练：",
  checking: "正在检查群集…",
  when: "时间",
  whenPast: "请选择将来的时间。",
  every: "频率",
  everyOf: { once: "一次", day: "每天", week: "每周", month: "每月" },
  scheduled: "已安排",
  scheduledNone: "没有安排任何演练。",
  remove: "移除",
  removeOf: "移除 {at} 的演练",
  byItself: "按计划，{user}",
  history: "已运行的演练",
  none: "尚未运行过演练。演练会在受控条件下制造故障，测量客户端遇到的中断，然后撤销故障。",
  chart: "每次演练的最长中断时间随时间的变化",
  chartAway: "中断",
  chartPromise: "上限",
  column: {
    at: "时间",
    what: "故障",
    verdict: "结果",
    reason: "原因",
    outage: "中断",
    promised: "上限",
    by: "请求者",
  },
  verdict: {
    running: "运行中",
    passed: "通过",
    exceeded: "中断过长",
    "not-back": "未完全恢复",
    untrusted: "无法判定",
    refused: "已拒绝",
    "broken-off": "已中止",
    "data-lost": "数据丢失",
  },
  verdictText: {
    running: "演练正在运行。离开此页不会停止它。",
    passed: "通过：中断 {outage}，上限 {promised}。",
    exceeded: "中断过长：中断 {outage}，上限 {promised}。",
    "not-back": "演练结束后，群集未完全恢复到之前的状态。请检查群集。",
    untrusted:
      "无法判定：测得中断 {outage}，上限 {promised}，但控制台所在的计算机自身停顿了 {blind}。请重新演练。",
    refused: "演练未开始，因此没有制造任何故障。",
    "broken-off": "演练已中止。它制造的故障已由节点自身撤销。",
    "data-lost": "故障后有已确认的写入丢失。应用程序最后的写入也可能已丢失。",
  },
  all: "所有演练",
  gone: "此演练不存在。演练会随其余历史记录一起删除。",
  result: "显示结果",
  again: "重新演练",
  print: "打印",
  service: "服务",
  away: "中断",
  asked: "请求",
  asks: "{asked, number} 次请求，{answered, number} 次得到应答",
  speaks: { http: "HTTP", tcp: "TCP 连接" },
  late: "超过 {late} 的应答不计入",
  blind: "本机总共有 {blind} 未能按时发送请求。",
  noOutage: "无中断",
  notBack: "未恢复",
  services: "客户端看到的服务",
  timeline: "时间线",
  served: "提供服务",
  unserved: "不提供服务",
  gap: "{service}：从 {from} 起中断 {took}",
  failed: "制造故障",
  undoneAt: "撤销故障",
  clockBack: "时钟已校正",
  recovered: "完全恢复",
  phases: "节点记录的各阶段用时",
  noIncident: "演练期间，节点没有记录组或节点的故障。",
  steps: "步骤",
  reportTitle: "{name} 的演练：{what}",
  ledger: {
    label: "对 {resource} 的写入",
    counts: "已确认 {acknowledged, number} 次，存在 {present, number} 次，丢失 {lost, number} 次",
    unread: "已确认 {acknowledged, number} 次；演练后无法读取磁盘",
  },
  expectedCost: "演练前对节点故障的预计",
};

const drillPhrases: Record<keyof typeof phrases, string> = {
  "drill.not-watched": "没有代理报告此群集的状态。",
  "drill.being-made": "群集仍在创建中。",
  "drill.node-not-up": "{node} 未正常运行。演练需要所有节点都正常。",
  "drill.agent-silent": "{node} 上的代理无响应。",
  "drill.network-not-up": "网络 {network} 并非在每个节点上都正常。",
  "drill.foreign-address":
    "{address} 不在群集节点的任何子网中，控制台不允许测量它。请选择其他地址，或将其子网加入设置 `UNDERSTUDY_CHECK_NETWORKS`。",
  "drill.no-quorum": "群集没有仲裁。",
  "drill.drift": "其他工具更改了群集的配置。请先采纳或还原这些更改。",
  "drill.in-maintenance": "{name} 处于维护中，Pacemaker 不会处理故障。",
  "drill.group-not-online": "{group} 未联机。",
  "drill.standby-not-ready": "如果 {owner} 现在发生故障，没有其他节点会接管 {group}。",
  "drill.standby-unknown": "群集没有答复是否有其他节点会接管 {group}。",
  "drill.fencing-off": "隔离未启用。与其他节点断开的节点会继续运行其服务。",
  "drill.cannot-be-fenced":
    "{node} 没有可用的隔离设备：设备须已联机，并在上次测试中应答所有节点。请先测试其隔离设备。",
  "drill.none-to-spare": "群集目前无法承受再失去一个节点。",
  "drill.service-not-running": "{resource} 目前未在任何节点上运行。",
  "drill.already-there": "{group} 已经在 {node} 上。",
  "drill.moves-nowhere": "{group} 同时在多个节点上运行，无法移动。",
  "drill.not-on-network": "{node} 没有连接到网络 {network} 的网卡。",
  "drill.alone": "群集中没有其他节点。",
  "drill.another-runs": "此群集正在进行另一项更改：{subject}（请求者：{user}）。",
  "drill.missed": "它原定于 {at} 运行，但当时控制台未运行，或有其他操作正在进行。",
  "drill.agent-too-old": "{node} 上的代理版本过旧，不支持此类演练。请先更新代理。",
  "drill.clock-is-consoles": "{node} 与此控制台共用同一个时钟，因此无法测量演练结果。请选择其他节点。",
  "drill.clock-not-decided": "未设置群集时间，因此没有服务会校正 {node} 的时钟。请先设置群集时间。",
  "drill.clock-unknown": "各节点之间的时间差未知。",
  "drill.clock-wrong": "{node} 的时钟与其他时钟不一致。",
  "drill.clock-otherwise": "{node} 的时间服务未使用群集的设置。请先恢复这些设置。",
  "drill.note.last-link":
    "节点之间只有网络 {network} 相连。断开后 {node} 会与其他节点失去联系，其中一方会被隔离。",
  "drill.note.not-leaving":
    "节点与网络 {network} 断开时，{group} 不会离开该节点，因此在链路恢复之前会一直中断。可在“属性”的“故障转移”中更改。",
  "drill.note.leaves-at-once": "一旦与网络 {network} 断开，{group} 会立即离开 {node}，中断几秒钟。",
  "drill.note.check-notices":
    "{group} 最多约 {seconds} 秒后进行故障转移：届时其地址的检查会发现没有通往网络 {network} 的路由。真正拔掉网线时路由仍然保留，此检查可能发现不了。为安全起见，请设置 {group} 在节点与该网络断开时离开该节点（“属性”中的“故障转移”）。",
  "drill.note.fence-race":
    "没有见证，也没有设置隔离延迟，因此任何一方都可能隔离对方。{node} 也可能是留下的一方。",
  "drill.note.noticed-by-checks":
    "挂起的进程只能由 {resource} 的检查发现，而且只有向它发送请求的检查才能发现。",
  "drill.note.clock-jobs":
    "{node} 的时钟会突然拨快：定时任务可能启动，会话可能过期，在时钟校正之前其日志的时间不正确。",
  "drill.note.installs": "{node} 上未安装 {package}；演练会先安装它。",
  "drill.note.processes": "{node} 上受影响的 {resource} 进程数：{count}。",
  "step.drill-guard": "检查群集是否满足演练条件",
  "step.drill-reach": "从控制台连接每个服务",
  "step.drill-move": "将 {group} 移动到 {node}",
  "step.drill-kill": "终止 {node} 上 {resource} 的进程",
  "step.drill-hang": "挂起 {node} 上 {resource} 的进程 {seconds} 秒",
  "step.drill-link-down": "断开 {node} 与网络 {network} 的连接 {seconds} 秒",
  "step.drill-partition": "断开 {node} 与其他节点的连接 {seconds} 秒",
  "step.drill-crash": "使 {node} 崩溃",
  "step.drill-clock-ahead": "将 {node} 的时钟拨快 {minutes} 分钟",
  "step.drill-clock-back": "等待群集时间校正 {node} 的时钟",
  "step.drill-console-off": "断开控制台与群集所有代理的连接 {seconds} 秒",
  "step.drill-watch": "每 10 毫秒查询一次每个服务",
  "step.drill-undo": "撤销 {node} 上的人为故障",
  "step.drill-recover": "等待群集恢复原状",
  "step.drill-forget": "清除演练造成的失败记录",
  "step.drill-keep": "保存测量结果",
  "drill.refused": "群集不满足此演练的条件。未执行任何操作。步骤中说明了原因。",
  "drill.not-reached":
    "控制台无法稳定连通 {address} 的端口 {port}，因此无法测量演练。未执行任何操作。请检查从控制台到该服务的连接，或选择其他端口。",
  "drill.not-recovered":
    "演练的人为故障已结束，但 {seconds} 秒后群集仍未完全恢复。步骤中说明了剩余的问题；如果没有，则是某个服务没有应答。请检查群集。",
  "drill.clock-not-back":
    "群集时间未能在 {seconds} 秒内校正 {node} 的时钟，因此由节点自身校正。请在“群集时间”中检查该节点上 chrony 的时间源。",
  "drill.clock-put-back":
    "{node} 的时钟已恢复正确，但其代理在演练期间重启过，可能是由代理校正的。无法确定群集时间是否有效。请重新演练。",
  "drill.unknown": "此演练不存在。它可能已随旧的历史记录一起删除。",
  "drill-schedule.too-many": "一个群集最多可以有 {count} 个定时演练。请先移除一个。",
  "drill-schedule.unknown": "此计划演练不存在。它可能已经运行或被移除。",
  "field.address.not-of-group": "不是该组的地址",
  "fault.no-process":
    "在此服务器上找不到 {resource} 的进程。未执行任何操作。请选择有自己进程的资源，或在其属性中设置 PID 文件。",
  "fault.adapter-not-up": "此服务器上的 {adapter} 未启用或没有链路，因此无法断开。未执行任何操作。",
  "fault.no-nftables":
    "此服务器未安装 `nftables`，因此无法断开它与其他服务器的连接。未执行任何操作。请安装 `nftables`。",
  "fault.clock-not-own": "此服务器是容器，与其宿主机共用时钟，因此无法更改其时钟。未执行任何操作。",
  "fault.clock-not-kept":
    "此服务器上没有运行 chrony，或 chrony 无权设置时钟，因此没有服务会校正时钟。未执行任何操作。请先设置群集时间。",
  "fault.clock-not-followed":
    "此服务器上的 chrony 未与其他时钟同步，因此不会校正自己的时钟。未执行任何操作。请等待同步完成，或选择其他节点。",
  "fault.left":
    "另一次演练的人为故障（{kind}）在此服务器上仍然有效，将在 {seconds} 秒后结束。未执行任何操作。请届时重试。",
  "notification.drill-exceeded": "演练未通过：服务中断 {outage} 秒，上限为 {promised} 秒。",
  "notification.drill-not-back": "演练未通过：群集未从演练中完全恢复。",
  "notification.drill-not-run": "计划的演练未能完成，原因请见演练页面。",
  "drill.disk-not-protected": "{resource} 不是拥有两份完整副本的复制磁盘。",
  "step.drill-ledger": "开始向 {resource} 写入编号数据",
  "step.drill-replication-cut": "中断 {node} 上 {resource} 的复制 {seconds} 秒",
  "step.drill-disk-failed": "断开 {node} 上 {resource} 的磁盘 {seconds} 秒",
  "notification.drill-data-lost": "演练未通过：有已确认的写入丢失。",
  "commands.none-drill": "演练会制造故障、测量中断时间并撤销故障，pcs 和 crm 无法做到。",
  "attention.dropped-drills": "{by} 的定时演练：{count} 项",
  "attention.not-run-drills": "{by} 安排的演练被跳过或失败。",
};

const drillOperationTypes = { "drill/run": "运行演练" };

const drillPages = { drills: "演练" };

const drillActions = {
  "drill/schedule": "安排演练",
  "drill/remove-schedule": "取消已安排的演练",
};

const drillNotCancellable = { drill: "演练无法取消：它会先撤销所制造的故障，然后结束。" };

export const drillWords = {
  screens: { drills },
  phrases: drillPhrases,
  operations: drillOperationTypes,
  pages: drillPages,
  audit: drillActions,
  notCancellable: drillNotCancellable,
};
