import type * as en from "@/features/storage/shared-disks/words.en";

/** Chinese texts about shared disks. */
const sharedDisks: typeof en.sharedDisks = {
  verbs: {
    "new-shared-disk": "新建共享磁盘…",
    "connect-iscsi": "连接 iSCSI 目标…",
    "disconnect-iscsi": "断开 iSCSI 目标…",
    "fence-by-reservations": "通过 SCSI 预留隔离…",
  },
  panel: {
    title: "共享磁盘",
    reach: {
      good: "{node}：可访问",
      bad: "{node}：无法访问",
      unknown: "{node}：未知",
      warn: "{node}：可访问，但有路径中断",
    },
    initiator: "{node} 的 iSCSI 发起程序：{initiator}",
    loggedIn: "已连接到 {target}（{portal}）",
    lost: "与 {target}（{portal}）的连接已中断",
    transports: "存储连接",
    kind: {
      fc: "光纤通道",
      sas: "SAS",
      nvme: "NVMe",
      infiniband: "InfiniBand",
    },
  },
  connect: {
    title: "连接 iSCSI 目标",
    action: "连接",
    text: "所有节点将立即登录磁盘阵列，并在每次启动时自动登录。阵列上的磁盘不会被改动。",
    label: {
      address: "磁盘阵列的 IP 地址",
      port: "端口",
      target: "目标名称",
      user: "CHAP 用户名",
      password: "CHAP 密钥",
      secondAddress: "第二个地址（多路径）",
    },
    invalid: {
      address: "请输入 IPv4 或 IPv6 地址。",
      port: "请输入 1 到 65535 之间的端口。",
      target: "请输入类似 iqn.2026-01.com.acme:san1 的名称。",
      user: "请使用 ASCII 字母、数字和标点，不能包含空格。",
      password: "请使用 ASCII 字母、数字和标点，不能包含空格。",
      secondAddress: "请输入 IPv4 或 IPv6 地址。",
    },
    targetHint: "如果阵列只有一个目标，可以留空。",
    userHint: "如果阵列未启用 CHAP，请留空。",
    passwordHint: "只保存在节点上，不保存在控制台中。",
    secondHint: "如果阵列接入了两个网络，任一网络中断时磁盘仍可使用。",
  },
  disconnect: {
    title: "断开 iSCSI 目标",
    action: "断开",
    text: "所有节点将注销并删除该目标的登录设置。数据仍会保留，但依赖其磁盘的组将无法启动。",
    none: "没有节点报告已连接 iSCSI 目标。",
    target: "目标",
  },
  create: {
    title: "新建共享磁盘",
    action: "创建磁盘",
    text: "格式化一块所有节点都能访问的空磁盘，并新建一个组，同一时间只在一个节点上挂载它。需要隔离功能正常工作。",
    disk: "空磁盘",
    choose: "选择磁盘",
    none: "没有所有节点都能访问的空磁盘。请在“存储”页面连接 iSCSI 目标或重新扫描磁盘。",
    reserve: "为快照预留的空间（%）",
    range: "请输入 0 到 {max} 之间的整数。",
    layout: "布局",
    needsFencing: "隔离已关闭：一次网络故障就会导致两个节点同时写入并损坏数据。请先开启隔离。",
    layouts: {
      lvm: "LVM（推荐）",
      thin: "LVM 精简池",
      plain: "不使用 LVM，直接格式化",
    },
    layoutHint: {
      lvm: "LVM 会阻止所有者以外的节点使用该磁盘。",
      thin: "快照较多时性能影响小，但精简池写满会导致磁盘停止工作。",
      plain: "无法阻止有人在第二个节点上手动挂载，这会损坏数据。",
    },
  },
  reserve: {
    title: "通过 SCSI 持久预留进行隔离",
    action: "添加隔离设备",
    text: "其他隔离设备失效时，由阵列禁止失联节点写入共享磁盘，故障转移得以继续。该节点不会断电，可能仍占用虚拟 IP，需要手动重启。",
    cost: "添加此设备时，Pacemaker 会将所有资源重启一次。",
  },
};

const sharedDiskPhrases: typeof en.sharedDiskPhrases = {
  "step.check-reservation-keys": "检查预留键",
  "finding.keys-shift":
    "fence_scsi 根据节点的序号生成键，而序号即将改变，预留隔离可能因此失败。请将其参数 `key_value` 设为 `hash`；所有资源会因此重启一次。",
  "shared-disk.same-key":
    "{one} 和 {other} 会得到相同的预留键，无法相互隔离。未做任何更改。请更改其中一台服务器的名称。",
  "shared-disk.multipath-reservations":
    "{device} 有多条路径，阵列会拒绝通过之后出现的路径写入。未做任何更改。请在 `/etc/multipath.conf` 中为每个节点设置 `reservation_key`，并改为添加 `fence_mpath` 类型的隔离设备。",
  "shared-disk.kernel-name": "重启后 {device} 可能指向其他磁盘。未做任何更改。请使用 {persistent}。",
  "revised.shared-disk-created": "创建了共享磁盘 {name}",
  "revised.reservations-added": "添加了 SCSI 预留隔离",
  "attention.disk-unreachable": "{nodes} 无法访问 {disk} 的共享磁盘，因此该组无法在其上运行。",
  "attention.check-array": "请检查到磁盘阵列的网络以及阵列的访问控制列表。",
  "step.set-system-id": "为 {node} 上的 LVM 设置系统 ID",
  "step.check-logins": "检查 {node} 的 iSCSI 登录",
  "finding.logins-stay": "{node} 可能仍会登录磁盘阵列。请将其从阵列的访问列表中移除。",
  "finding.logins-unknown":
    "没有其他节点报告其登录信息。如果阵列使用 iSCSI，请为 {node} 执行“连接 iSCSI 目标”。",
  "finding.logins-remedy":
    "请排除此问题并更正阵列的访问列表。之后“连接 iSCSI 目标”会为尚未登录的节点完成登录。",
  "evidence.on-array": "数据位于共享阵列上。",
  "evidence.on-disk": "此节点可以访问该磁盘。",
  "evidence.disk-not-seen": "此节点无法访问该磁盘。",
  "evidence.disk-unknown": "无法确定此节点能否访问该磁盘。",
  "step.start-initiators": "启动 iSCSI 发起程序",
  "step.find-target": "发现 {portal} 上的目标",
  "step.iscsi-log-in": "{node} 登录 {target}",
  "step.iscsi-log-out": "{node} 从 {target} 注销",
  "step.find-shared-disk": "确认 {node} 访问的是同一块磁盘",
  "iscsi.same-initiator":
    "{one} 和 {other} 的发起程序名称相同（{initiator}）。请在其中一个节点上修改 `/etc/iscsi/initiatorname.iscsi` 并重启 `iscsid`。",
  "iscsi.unreachable": "{portal} 上的磁盘阵列没有响应。请检查地址、端口和网络。",
  "iscsi.no-target": "{portal} 未列出任何目标。请输入目标名称，或在阵列上允许以下发起程序：{initiators}。",
  "iscsi.several-targets": "{portal} 上有多个目标。请输入其中之一：{targets}。",
  "iscsi.not-authorized": "{target} 拒绝登录。请检查 CHAP 用户名和密钥，并确认阵列允许 {initiator} 访问。",
  "iscsi.refused": "阵列未向 {initiator} 提供 {target}。请检查目标名称和阵列的访问控制列表。",
  "iscsi.has-session": "此服务器已通过 {portal} 与 {target} 建立会话。要更改登录方式，请先断开该目标。",
  "iscsi.in-use": "{target} 上的 {device} 正在使用。未做任何更改。请先使其所在的组脱机。",
  "shared-disk.needs-fencing":
    "共享磁盘要求每个节点都能被隔离：两个节点同时写入会损坏数据。未做任何更改。请先配置隔离。",
  "shared-disk.name-used": "此服务器上已有名为 {name} 的卷组或设备。未做任何更改。请选择其他名称。",
  "shared-disk.no-system-id":
    "{node} 上的 LVM 没有唯一的系统 ID。磁盘未被改动。请检查主机名以及 /etc/lvm 中的 `system_id_source`。",
  "shared-disk.not-same":
    "{device} 在 {one} 和 {other} 上不是同一块磁盘，或被 {other} 上的 LVM 过滤。未创建共享磁盘。",
  "field.iscsi.chap-invalid": "不是 1 到 255 个不含空格的 ASCII 字符",
  "field.iscsi.name-invalid": "不是有效的 iSCSI 名称（如 iqn.2026-01.com.acme:san1）",
  "attention.disk-path-lost": "{nodes} 到 {disk} 共享磁盘的一条路径已中断，其他路径仍可用。",
  "step.join-paths": "在 {node} 上配置多路径",
  "iscsi.no-multipath":
    "{target} 的磁盘未能组成多路径设备。请确认两个地址都提供这些磁盘，并检查 `/etc/multipath.conf` 中的黑名单。",
  "shared-disk.no-reservations": "阵列不支持 {device} 的持久预留。未做任何更改。",
  "shared-disk.not-all-shared":
    "只有群集的所有磁盘均为共享磁盘且当前联机时，才能使用预留隔离。未做任何更改。",
  "shared-disk.has-levels": "此群集已配置隔离级别。未做任何更改。请先删除这些级别，完成后再重新设置。",
  "disk.not-reserved": "隔离设备 {device} 无法保护新磁盘。未做任何更改。请先删除该设备，完成后再重新添加。",
};

const sharedDiskOperationTypes: typeof en.sharedDiskOperationTypes = {
  "iscsi/connect": "连接 iSCSI 目标",
  "iscsi/disconnect": "断开 iSCSI 目标",
  "shared-disk/create": "创建共享磁盘",
  "shared-disk/reserve": "添加 SCSI 预留隔离",
};

export const sharedDiskWords = {
  screens: { sharedDisks },
  phrases: sharedDiskPhrases,
  operations: sharedDiskOperationTypes,
};
