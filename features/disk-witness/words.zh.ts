import type { diskWitness as en, diskWitnessPhrases as phrases } from "@/features/disk-witness/words.en";

const diskWitness: typeof en = {
  title: "节点和共享磁盘",
  text: "磁盘没有投票权。节点互相失联时，较快的节点在磁盘上写入让对方复位的消息（SBD）。对方每秒读取一次磁盘并自行复位；如果无法复位，则由其看门狗复位。",
  refused: {
    oneNode: "不可用：群集只有一个节点。",
    noWatchdog:
      "不可用：{names} 没有看门狗。没有看门狗，与磁盘断开的节点就无法停止。请启用硬件或虚拟化平台的看门狗。如果没有，可加载可靠性较低的内核软件看门狗。",
    unknown: "不可用：{names} 尚未报告是否有看门狗。没有看门狗，磁盘无法停止节点。",
    elsewhere: "不可用：{names} 上的 SBD 由其他工具设置，将保持不变。",
    noDisk: "不可用：没有任何磁盘在 {names} 的 `/dev/disk/by-id` 中名称全部相同。",
    noneFree: "不可用：所有共享磁盘都已有分区、文件系统或其他用途（{names}）。",
  },
  which: "磁盘",
  whichHint: "所有节点都以此名称访问该磁盘。它必须为空：不会覆盖任何内容。",
  option: "{id}（{mib} MiB）",
  use: {
    "not-a-disk": "在 {server} 上它不是整块磁盘",
    "no-name": "在 {server} 上它没有固定名称",
    "too-small": "小于 2 MiB",
    "read-only": "在 {server} 上为只读",
    mounted: "已挂载在 {server} 上",
    "in-use": "正在 {server} 上使用",
    partitions: "{server} 发现其上有分区",
    signature: "{server} 发现其上有文件系统或类似内容",
    unknown: "{server} 未报告",
  },
  watchdog: "看门狗超时（秒）",
  watchdogHint:
    "节点在这段时间内得不到响应，就会被其看门狗复位。该时间必须长于存储切换路径所需的时间。收到复位消息的节点在 {gone} 秒后视为已关闭；故障转移会等待这段时间。",
  software: "{servers} 只有内核看门狗（`softdog`）。它无法复位内核完全挂起的服务器，因此硬件看门狗更可靠。",
  does: "应用时会在磁盘上写入 SBD 头部信息，在缺少 `sbd` 的节点上安装它，并逐个节点重新启动 Corosync 和 Pacemaker，每个约半分钟。正在运行的资源不受影响，但期间不会故障转移。移除磁盘见证时同样如此，并会清空磁盘。",
  state: { up: "使用中", unreachable: "未在所有节点上使用", unknown: "未知" },
  fact: {
    name: "磁盘见证",
    elsewhere: "由其他工具设置的 SBD；其磁盘作为普通隔离设备使用",
    without: "未使用的节点：{nodes}",
  },
};

const diskWitnessPhrases: Record<keyof typeof phrases, string> = {
  "revision-subject.set-disk-witness": "磁盘见证",
  "attention.disk-witness-lost": "磁盘见证在 {nodes} 上不起作用。",
  "field.disk-id.invalid": "不是 `/dev/disk/by-id` 中的磁盘名称",
  "field.disk-witness.last-device": "隔离将没有可用的设备：请先添加其他隔离设备，或关闭隔离",
  "field.disk-witness.one-at-a-time": "群集已有磁盘见证：请先移除，再选择另一块磁盘",
  "field.disk-witness.one-node": "单个节点不需要见证",
  "field.disk-witness.beside-witness": "已有服务器担任见证；服务器和磁盘只能二选一",
  "field.disk-witness.fencing-off": "磁盘见证需要隔离：请先启用隔离",
  "field.disk-witness.disk-in-use": "已有其他隔离设备使用此磁盘",
  "field.disk-witness.own-device": "它属于磁盘见证：请通过“配置仲裁”移除",
  "field.witness.beside-disk": "已有磁盘担任见证；服务器和磁盘只能二选一",
  "step.disk-check": "检查 {node} 是否有看门狗，以及该磁盘是否未被使用",
  "step.disk-watchdog": "{node} 的看门狗",
  "step.disk-prepare": "在空磁盘 {disk} 上写入 SBD 头部信息",
  "step.disk-same": "检查 {node} 看到的是否为同一磁盘",
  "step.disk-configure": "配置 {node} 上的 SBD，并使其随 Corosync 启动",
  "step.disk-wait": "等待 {node} 上的 SBD 运行，并在磁盘上占有槽位",
  "step.disk-leave": "禁用 {node} 上的 SBD",
  "step.disk-ended": "检查 {node} 上的 SBD 是否已停止",
  "step.disk-clear": "清除磁盘 {disk} 上的 SBD 头部信息",
  "disk-witness.watchdog": "{identity}",
  "disk-witness.softdog.why": "这是软件看门狗。内核完全挂起时，它无法复位服务器。",
  "disk-witness.softdog.remedy": "如有硬件或虚拟化平台的看门狗，请启用它，然后重新设置磁盘见证。",
  "disk-witness.not-cleared": "磁盘 {disk} 上仍有 SBD 头部信息",
  "disk-witness.not-cleared.why": "无法访问该磁盘，或已有其他内容写入。此群集的节点不再使用它。",
  "disk-witness.not-cleared.remedy": "再次将它用作见证之前，请手动清空 {path} 的前 2 MiB。",
  "section.disk-witness": "磁盘见证",
  "disk-witness.no-watchdog":
    "此服务器没有看门狗，无法访问磁盘时不会被复位。此处未做更改。请启用硬件看门狗（BIOS、BMC 或虚拟化平台）。其次可使用内核自带的看门狗：运行 `modprobe softdog`，并在 `/etc/modules-load.d` 的文件中添加一行 `softdog`。",
  "disk-witness.made-elsewhere":
    "此服务器上的 SBD 由其他工具设置（{disks}）。此处未做更改。请先用这些工具将其移除。",
  "disk-witness.unreadable":
    "已在 {disk} 上写入 SBD 头部信息，但无法读回。请在此服务器上运行 `sbd -d {path} dump` 查看详情。",
  "disk-witness.not-running":
    "{seconds} 秒后此服务器上的 SBD 仍未运行，或在磁盘上没有槽位。请在该服务器上查看 `journalctl -u sbd`。",
  "disk-witness.still-running":
    "{seconds} 秒后此服务器上的 SBD 仍在运行，尽管群集服务已在不使用它的情况下重启。请在该服务器上查看 `systemctl status sbd`。",
  "disk-witness.disk-missing":
    "此服务器看不到磁盘 {disk}。未做任何更改。请检查该磁盘是否已连接到此服务器，且在 `/dev/disk/by-id` 中名称相同。",
  "disk-witness.disk-busy":
    "磁盘 {disk} 正在此服务器上使用：已挂载，或属于 LVM、RAID、DRBD 或多路径。未写入该磁盘。请选择未被使用的磁盘。",
  "disk-witness.disk-has-data": "磁盘 {disk} 上有数据，例如分区或文件系统。未写入该磁盘。请选择空磁盘。",
  "disk-witness.disk-unfit": "{disk} 不是至少 2 MiB 的可写整块磁盘。未做任何更改。请选择其他磁盘。",
  "disk-witness.has-sbd":
    "磁盘 {disk} 上已有 SBD 头部信息，可能是另一群集的见证。未写入该磁盘。如果那个群集已不存在，请手动清空该磁盘的前 2 MiB，然后重新选择。",
  "disk-witness.not-empty":
    "磁盘 {disk} 的前 2 MiB 含有未知数据。未写入该磁盘。如果无人需要这些数据，请手动清空后重新选择。",
  "disk-witness.watchdog-unstoppable":
    "此服务器的看门狗（{device}）一旦运行便无法停止（`nowayout`），因此每次停止群集服务都会复位服务器。此处未做更改。请以 `nowayout=0` 加载其驱动（`softdog`：在 `/etc/modprobe.d` 中写入 `options softdog nowayout=0`），并重新启动服务器。",
  "disk-witness.agents-missing":
    "{nodes} 上的代理未连接，而 SBD 必须在所有节点上一起设置或移除。未做任何更改。请先使这些代理恢复连接。",
  "disk-witness.one-at-a-time": "{cluster} 已有磁盘见证。未做任何更改。请先将其移除，再选择另一块磁盘。",
  "disk-witness.not-stopped":
    "磁盘见证已从配置中移除，但未能在所有节点上停止 SBD（{failed}）。仍在运行 SBD 的节点与该磁盘断开时会自行复位。请在每个节点上运行 `systemctl disable sbd` 并重新启动群集服务，然后清除 {path} 的前 2 MiB。",
  "disk-witness.another-disk":
    "{node} 上的磁盘 {disk} 与其他节点上的不是同一块：上面没有 SBD 头部信息。虚拟机的磁盘常常同名却不共享。请选择所有节点共享的磁盘。",
  "disk-witness.not-on-disk":
    "隔离代理在磁盘上找不到 {node}，因此无法隔离此节点。请检查服务器的主机名是否与其在群集中的名称一致。",
  "disk-witness.in-the-way":
    "{cluster} 使用磁盘见证，因此现在无法添加或逐出节点。未做任何更改。请通过“配置仲裁”移除磁盘见证，变更节点后再重新设置。",
  "reason.disk-witness-missing":
    "无法通过磁盘见证隔离 {nodes}：其上的 SBD 未使用该磁盘运行，或没有隔离设备使用该磁盘。",
  "task.disk-witness.prepare.look": "正在检查磁盘是否为空",
  "task.disk-witness.prepare.write": "正在写入 SBD 头部信息",
};

const diskWitnessEditNames = { "set-disk-witness": "磁盘见证" };

export const diskWitnessWords = {
  screens: { diskWitness },
  phrases: diskWitnessPhrases,
  edits: diskWitnessEditNames,
};
