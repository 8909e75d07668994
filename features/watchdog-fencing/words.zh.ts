import type * as en from "@/features/watchdog-fencing/words.en";

const watchdog: typeof en.watchdog = {
  verbs: {
    "watchdog-on": "看门狗隔离…",
    "watchdog-off": "关闭看门狗隔离…",
    "watchdog-test": "测试看门狗…",
  },
  test: {
    title: "测试 {node} 的看门狗",
    action: "复位服务器",
    does: "此操作会停止 {node} 上的群集服务，并让其看门狗超时。服务器将不经关机直接复位，请先停止其上的其他程序。",
    meanwhile: "{node} 恢复之前，无法向它故障转移。未能复位服务器的看门狗将不再使用。",
  },
  line: {
    untested: "{nodes} 从未测试：请在节点菜单中选择“测试看门狗”。",
    name: "看门狗隔离：",
    up: "所有节点均已生效",
    unreachable: "{nodes} 上未生效",
    unknown: "{nodes} 上状态未知",
    wait: "节点失联 {seconds} 秒后视为已重启。",
  },
  on: {
    title: "{cluster} 的看门狗隔离",
    action: "启用",
    repair: "检查并修复",
    how: "节点失去仲裁或挂起时会自行重启，其他节点等待其重启后再接管。无需隔离设备。",
    lastLevel: "群集先尝试现有的隔离设备，失败后才依靠看门狗。",
    twoMachines:
      "仅有两台机器无法安全地切换数据：任何一方都分不清对方是宕机还是断线，可能同时写入。最小的补充是一个见证：任意一台小型的机器，只投票，不保存数据。",
    witness: "见证",
    witnessHint: "它不能与任一节点同时故障。节点会连接它的 TCP 5403 端口。",
    consoleMachine: "使用控制台所在的机器作为见证",
    join: "加入控制台所在的机器",
    watchdogOf: "{node} 的看门狗",
    unknown: "未知",
    noWatchdog: "暂无；将加载内核的 `softdog`",
    softdog: "`softdog`，内核完全挂起时无效",
    takeover: "依靠看门狗接管",
    takeoverAfter: "故障后约 {seconds} 秒开始",
    limitQuorum: "正常的节点失去仲裁时也会重启，例如对端和见证都发生故障时。维护模式不能阻止重启。",
    limitPause: "切勿暂停节点的虚拟机。看门狗会随之暂停，恢复后该节点会与新的所有者短暂地同时运行。",
    does: "将按需安装 sbd，并逐个节点重启群集服务。业务不会中断，但期间不会进行故障转移。",
  },
  off: {
    title: "关闭 {cluster} 的看门狗隔离",
    action: "关闭看门狗隔离",
    does: "群集服务将逐个节点重启，不再运行 SBD。业务不会中断，但期间不会进行故障转移。见证保持不变。此后，失去仲裁的节点会停止其服务。",
  },
};

const phrases: Record<keyof typeof en.phrases, string> = {
  "attention.watchdog-unsafe": "看门狗隔离不可靠。发生故障后，组可能一直中断，或同时在两个节点上运行。",
  "commands.none-watchdog": "此操作配置 SBD 并逐个重启节点上的群集服务，没有对应的单条命令。",
  "revised.watchdog-witness": "为看门狗隔离添加了见证",
  "revised.watchdog-on": "启用了看门狗隔离",
  "revised.watchdog-off": "关闭了看门狗隔离",
  "safety.watchdog-votes":
    "看门狗隔离需要三票：三个节点，或两个节点加一个见证。票数不足时，节点分不清对方是宕机还是断线。请保留或添加见证，或改用隔离设备。如果双节点中的一个已损毁，请选择“更换服务器”。",
  "safety.watchdog-quorum":
    "corosync.conf 自行设置了 {option}，控制台无法确定失联节点何时重启。要使用看门狗隔离，请删除该设置。",
  "safety.watchdog-option":
    "看门狗隔离要求 {option}={needed}，而不是 {option}={value}，否则接管可能过早发生或永不发生。该选项由控制台自动设置。",
  "safety.watchdog-fencing-off":
    "关闭隔离后，看门狗仍会重启节点，但接管不再等待重启。请先使用“关闭看门狗隔离”。",
  "safety.watchdog-device":
    "隔离设备 {device} 使用了 SBD 或保留名称 `watchdog`。该设备与看门狗隔离只能二选一。",
  "safety.watchdog-device-timeout":
    "隔离设备 {device} 挂起时，它的 {parameter} 没有给看门狗留出时间。请删除该参数，或设为至少 {needed} 秒。",
  "safety.watchdog-levels":
    "看门狗无法成为最后一个隔离级别。每个节点最多设置八个级别，并按节点名称指定，不要使用模式或属性。",
  "safety.watchdog-too-slow":
    "看门狗隔离需要 {seconds} 秒，但复制磁盘只会暂停写入 {limit} 秒。请缩短故障检测时间。",
  "step.watchdog-prepare": "在 {node} 上查找或加载看门狗",
  "step.watchdog-kind": "{node} 的看门狗",
  "step.watchdog-configure": "在 {node} 上配置看门狗隔离",
  "step.watchdog-verify": "检查 SBD 是否已接管所有看门狗，且超时为 {seconds} 秒",
  "step.watchdog-leave": "从 {node} 移除看门狗隔离",
  "step.watchdog-test": "让 {node} 的看门狗超时，并等待服务器恢复",
  "watchdog.awaited": "其他节点正在等待 {node} 的看门狗。请在它被隔离后重试。",
  "watchdog.left-over": "节点上的设置与群集配置不一致。请修复或将其关闭。",
  "watchdog.found": "{identity}",
  "watchdog.not-back": "{node} 在 {minutes} 分钟内没有恢复。请为它上电，然后选择“启动群集服务”。",
  "watchdog.not-idle": "测试会复位 {node}，而其上正在运行 {groups}。请先将它们移到其他节点。",
  "watchdog.not-on": "此群集未启用看门狗隔离。请先启用。",
  "watchdog.failed": "{watchdog} 未能及时复位服务器，将不再使用",
  "watchdog.passed": "{watchdog} 已复位服务器",
  "watchdog.softdog.why": "内核完全挂起时，软件看门狗无法重启服务器。",
  "watchdog.softdog.remedy":
    "如果硬件或虚拟化平台提供看门狗，请启用并重启服务器，然后在“看门狗隔离”中选择“检查并修复”。",
  "watchdog.other-sbd": "SBD 已配置了磁盘或由其他工具配置，将保持不变。请先移除该配置。",
  "watchdog.loopback-blocked":
    "此服务器阻止了回环接口上的 UDP，Corosync 可能无法发现自己已被孤立。请在防火墙中放行回环流量。",
  "watchdog.none":
    "此服务器没有能使其复位的看门狗，连 `softdog` 也不可用。请启用硬件或虚拟机管理程序的看门狗。容器需要隔离设备。",
  "watchdog.unstoppable":
    "看门狗 {device} 无法停止（`nowayout`），每次停止群集服务都会重启此服务器。请用 `nowayout=0` 加载其驱动。",
  "watchdog.in-use":
    "看门狗 {device} 已被其他程序占用，SBD 将无法启动。请停止该程序，或取消 systemd 的 `RuntimeWatchdogSec`。",
  "watchdog.not-armed":
    "SBD 没有持有能及时复位 {nodes} 的看门狗。请在“看门狗隔离”中选择“检查并修复”，或查看该节点上的 `journalctl -u sbd`。",
  "watchdog.still-armed": "SBD 仍在 {nodes} 上运行，节点失去仲裁时会被重启。请再次选择“关闭看门狗隔离”。",
  "watchdog.console-is-node":
    "控制台运行在节点 {node} 上，那里的见证会与该节点同时故障。仅有两台机器无法安全地切换数据。请加入任意一台小型机器作为见证，或添加隔离设备。",
  "watchdog.console-not-joined":
    "控制台所在的机器上没有已连接的代理，而控制台本身无权安装见证。请像其他服务器一样加入该机器，或选择其他见证。",
  "watchdog.witness-unfit":
    "此服务器不能作为见证：它是本群集的节点、尚未报告地址、专用于其他群集，或已为同名群集提供见证。请选择其他服务器。",
  "watchdog.witness-silent":
    "并非每个节点都有见证的投票，重启一个节点可能导致其他节点被重启。请恢复见证，或在“配置仲裁”中另选一个。",
  "watchdog.nodes-missing": "使用看门狗隔离时，此更改要求所有节点都在运行且代理已连接。请先恢复 {nodes}。",
  "watchdog.needs-vote":
    "没有 {node}，其他节点可能失去仲裁并被看门狗重启。请先恢复见证或缺失的节点，或停止整个群集。",
  "watchdog.in-maintenance":
    "处于维护模式的服务会在没有看门狗的情况下继续在 {node} 上运行，之后可能又在另一节点启动。请先结束维护。",
  "watchdog.node-astray":
    "{node} 不在群集中，且可能仍在运行服务，结束维护后这些服务会重复启动。请先启动它的群集服务。如果它已损坏，请先断电，再使用“确认节点已关闭”或“更换服务器”。",
  "watchdog.only-resets":
    "看门狗只能重启节点，且要求该节点上的 SBD 和群集服务正在运行。其他情况请添加隔离设备。",
  "watchdog.typed-timeout":
    "看门狗超时 {value} 在 {node} 上不安全：Pacemaker 会退出，或在节点仍运行时将其视为已重启。请使用“看门狗隔离”，它会配置 SBD 并自动计算超时。",
};

const operations: typeof en.operations = {
  "watchdog-fencing/enable": "启用看门狗隔离",
  "watchdog-fencing/disable": "关闭看门狗隔离",
  "watchdog-fencing/test": "测试看门狗",
};

const settings: typeof en.settings = {
  watchdog: "看门狗隔离…",
};

export const watchdogWords = { screens: { watchdog }, phrases, operations, settings } as const;
