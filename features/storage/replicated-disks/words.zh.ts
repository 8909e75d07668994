import type {
  replicatedDisks as en,
  replicatedDiskOperationTypes as enOperationTypes,
  replicatedDiskPhrases as enPhrases,
} from "@/features/storage/replicated-disks/words.en";

/** Chinese texts about replicated disks. */
const replicatedDisks: typeof en = {
  state: {
    suspended: "写入已挂起",
    protected: "受保护",
    copying: "正在同步，剩余 {size}",
    sourceAway: "不完整，最新的副本没有响应",
    finishing: "正在完成同步",
    alone: "未受保护，另一节点未连接",
    apart: "未受保护，连接已断开",
    "both-changed": "两个节点上的数据都已修改（脑裂）",
    "old-only": "只有旧数据可用",
    "disk-failed": "未受保护，有磁盘故障",
    incomplete: "没有完整的副本",
    differs: "未受保护，副本有 {size} 差异",
    unknown: "未知",
  },
  verbs: {
    "replication-settings": "复制设置…",
    "compare-copies": "校验副本…",
    "repair-copies": "修复差异…",
    "grow-disk": "扩容磁盘…",
    "replace-disk": "更换故障磁盘…",
    "new-replicated-disk": "新建复制磁盘…",
    "choose-data": "选择要保留的数据…",
    "delete-replicated-disk": "删除复制磁盘…",
  },
  create: {
    title: "新建复制磁盘",
    action: "创建磁盘",
    text: "将两个节点上各一块空磁盘组成一块群集磁盘，任一节点都可以使用。数据写入两个节点后，写入才算完成。",
    needsFencing: "复制磁盘必须启用隔离，否则一次网络故障就会导致两个节点同时写入。请先开启隔离。",
    twoNodes: "复制磁盘需要恰好有两个节点的群集。",
    diskOf: "{node} 上的磁盘或空闲空间",
    choose: "选择磁盘",
    none: "此节点没有具有持久名称的空磁盘，卷组和本地 ext4、XFS 文件系统中也没有空闲空间。请添加磁盘或释放空间。",
    size: "容量（MiB）",
    sizeHint: "最多可用 {max} MiB。磁盘以后可以扩容，但不能缩小。",
    range: "请输入 {min} 到 {max} 之间的整数。",
    sameSize: "新逻辑卷或文件的容量与另一节点的磁盘相同：{size}。",
    noRoom: "另一节点的磁盘容量为 {size}，此空闲空间不足。",
    network: "复制网络",
    encrypt: "加密复制流量（IPsec）",
    networkHint: "写入需要等待此网络，请选择节点之间速度快的网络。",
    source: "现有数据",
    noSource: "无：两块磁盘均为空",
    sourceOn: "保留 {node} 上某块磁盘的数据",
    sourceOf: "{node} 上存有数据的磁盘",
    noneWithData: "此节点上没有未挂载、具有持久名称且其他节点无法访问的 ext4 磁盘。",
    instanceStore:
      "所选磁盘是 EC2 实例存储。每次隔离都会将其清除；两个节点都停止时，全部数据将丢失。请选择 EBS 卷。",
    sourceHint: "请先备份该磁盘。其文件系统每 TiB 将缩小 32 MiB，随后同步到另一节点。",
  },
  space: {
    volume: "在卷组 {place} 中新建逻辑卷（可用 {size}）",
    file: "在 {place} 中新建文件（可用 {size}）",
    searching: "正在查找空闲空间…",
    unknown: "空闲空间未知。{why}",
    fileCost:
      "请优先使用磁盘或卷组。使用文件时，数据库提交等小块同步写入的速率约为一半。DRBD 的开发商 LINBIT 不建议使用文件，因为内存耗尽时写入可能挂起。文件会立即占用全部容量。",
  },
  kept: {
    notice: "{node} 保留了一份未被任何复制磁盘使用的副本：{device}（{size}）。",
    missing: "{node} 保留了 {device} 的配置，但该设备已丢失，且未被任何复制磁盘使用。",
    title: "删除 {node} 上保留的副本",
    action: "删除保留的副本",
    text: "将删除 {node} 上的 {device} 及其全部数据和快照，并释放空间。这可能是该数据的最后一份副本。此操作无法撤销。",
  },
  mayLose: "异步复制，故障转移最多可能丢失 {size}；若网络先中断则可能更多",
  mayLoseUnknown: "异步复制，故障转移可能丢失最近的写入",
  progress: {
    copying: "{state}（已完成 {percent}%，{left}）",
    comparing: "{state}（正在校验：已完成 {percent}%，{left}）",
    left: "约需 {minutes} 分钟",
    stalled: "已停滞",
  },
  panel: {
    version9: "此磁盘使用 DRBD 9。控制台未经该版本测试，投入使用前请先测试故障转移。",
    title: "复制磁盘 {disk}",
    copy: {
      missing: "{node}：需要一块磁盘",
      failed: "{node}：磁盘故障",
      inUse: "{node}：正在使用",
      standby: "{node}：备用",
      behind: "{node}：数据过旧或不完整",
    },
    size: "容量：{size}",
    inFlight: "尚未到达另一节点：{size}，约 {seconds} 秒的写入（每 10 秒测量一次）",
    limit: "带宽上限：{limit} MiB/s",
    slowResync: "快速重新同步未启用，可在“复制设置”中启用。",
    schedule: "校验间隔：{days} 天",
    equal: "上次校验：{at}，没有差异",
    different: "上次校验：{at}，发现 {size} 差异",
    neverCompared: "上次校验：从未校验",
  },
  settings: {
    encrypt: "加密复制流量（IPsec）",
    newSecret: "设置用于节点相互验证身份的新密钥",
    title: "{disk} 的复制设置",
    action: "应用设置",
    mode: "复制模式",
    modes: {
      synchronous: "同步：故障转移不丢失数据",
      asynchronous: "异步：故障转移可能丢失数据",
    },
    modeHint: {
      synchronous: "每次写入都等待两个节点写完。",
      asynchronous:
        "适用于异地节点：写入不等待另一节点。主节点崩溃时，最近的写入会丢失，即使应用程序已收到写入成功的确认。网络中断时，主节点会继续写入直到被隔离，故障转移后这些写入同样会缺失。",
    },
    limit: "带宽上限（MiB/s）",
    limitHint: "用于重新同步和校验，不限制应用程序的写入。如果与客户端共用网络，建议设为带宽的三分之一左右。",
    fastResync: "快速重新同步：占用更多内存，使速度可超过 40 MiB/s",
    scheduled: "定期校验副本",
    days: "校验间隔（天）",
    daysHint: "校验在节点当地时间 01:30 开始，控制台关闭时也会执行。",
    range: "请输入 1 到 {max} 之间的整数。",
    unknown: "目前没有节点报告此磁盘的设置。",
  },
  compare: {
    title: "校验 {disk} 的副本",
    action: "开始校验",
    text: "两个节点将读取整块磁盘并逐块比较。磁盘可继续使用，但可能变慢。进度和结果显示在“存储”页面。",
    first: "如果磁盘以前存放过其他数据，首次校验还会在未使用的空间中发现无害的差异，修复一次即可。",
  },
  repair: {
    title: "修复 {disk} 的差异",
    action: "覆盖差异",
    text: "{other} 上的 {size} 数据将被 {node} 的数据覆盖。磁盘可继续使用，但完成之前无法故障转移。",
    which: "校验无法判断哪份副本正确。如果怀疑 {node} 的磁盘有问题，请先把组移动到 {other}。",
    notInUse: "两个节点都必须有响应，且其中一个正在使用该磁盘。",
  },
  grow: {
    extends: "逻辑卷或文件、复制磁盘及其文件系统将在线扩容。",
    size: "新容量（MiB）",
    sizeHint: "两个节点最多可容纳 {size}。请为快照预留空间。",
    range: "请输入 {min} 到 {max} 之间的整数。",
    snapshots: "存在以下快照时，LVM 无法扩大正在使用的卷：{snapshots}。",
    deleteSnapshots: "永久删除这些快照",
    title: "扩容 {disk}",
    action: "扩容磁盘",
    text: "请先扩大两个节点上的底层磁盘（例如在虚拟化平台中扩容后重新扫描磁盘），或为其卷组添加空间。复制磁盘及其文件系统将在线扩容到两者中较小的容量。",
    now: "当前容量：{size}",
    below: "{node}：{size}（{device}）",
    unknown: "未知",
    cost: "新增空间同步完成之前无法故障转移。扩容后不能再缩小。",
  },
  replace: {
    title: "更换 {disk} 的故障磁盘",
    action: "更换磁盘",
    text: "{node} 上没有可用的副本。全部数据将从另一节点同步到所选磁盘。服务不会中断，旧磁盘不会被改动。",
    node: "节点",
    noneFailed: "两个节点的磁盘都正常。",
    none: "此节点没有可容纳 {size} 的空磁盘或空闲空间。请添加磁盘并选择“重新扫描磁盘”，或释放空间。",
  },
  delete: {
    title: "删除复制磁盘 {disk}",
    action: "删除复制磁盘",
    text: "组 {disk} 将停止并被删除，磁盘不再在节点之间复制。",
    data: "数据不会被删除。",
    space: "该磁盘的逻辑卷或文件会继续占用空间，直到您在“存储”页面选择“删除保留的副本”。",
    good: "{node} 保留全部数据，成为普通磁盘。",
    old: "{node} 上的数据可能过旧或不完整，其磁盘仍标记为 DRBD 副本。",
  },
  choose: {
    changed: "两个节点分别写入过 {disk}（脑裂）。只能保留其中一个节点的数据，它会覆盖另一个节点的数据。",
    old: "群集没有使用 {disk}，因为无法确认现有副本拥有最新数据。",
    later: "另一份副本暂不改动。如果该节点恢复，需要再次选择要保留的数据。",
    notRunning: "{node} 上没有运行 DRBD。恢复该节点或启动其群集服务即可，无需选择。",
    written: "单独写入了 {size}",
    otherInUse: "该磁盘上的服务将在 {user} 上停止，再使用 {node} 的数据启动。",
    initiators:
      "请先在所有 iSCSI 发起程序上卸载 LUN，包括只是连接中断的发起程序。它们缓存的元数据会损坏此副本。",
    backup: "如果另一份副本中可能有需要的数据，请先备份。",
    reason: "原因（随操作记录保存）",
    mountedAt: "上次挂载：{at}",
    notReplayed: "宕机前刚写入的文件仍在磁盘上，但不会在此列出。",
    snapshot: "覆盖前为另一副本创建快照",
  },
  since: "{state}，始于 {at}",
  servedByPeer: "未受保护，正在使用另一节点的磁盘",
};

/** Sentences about them. */
const replicatedDiskPhrases: Record<keyof typeof enPhrases, string> = {
  "reason.disk-suspended": "DRBD 已挂起对 {disk} 的所有写入，其上的服务无响应。",
  "attention.disk-suspended-user": "写入被命令挂起。要恢复，请在 {node} 上运行 `drbdadm resume-io {drbd}`。",
  "attention.disk-suspended-fencing":
    "DRBD 正在等待另一节点被隔离。请修复复制网络或隔离该节点。仅当确定该节点已关机时，才在 {node} 上运行 `drbdadm resume-io {drbd}`。",
  "attention.disk-suspended-quorum":
    "{node} 已失去 {drbd} 的 DRBD 仲裁。连接足够的节点后写入即恢复：请启动这些节点或修复复制网络。",
  "attention.disk-suspended-no-data":
    "{node} 无法访问任何最新副本。请连接拥有最新副本的节点，或修复磁盘后运行 `drbdadm attach {drbd}`。",
  "attention.disk-settings": "{disk} 的磁盘设置存在隐患。",
  "attention.disk-no-secret": "节点之间未进行身份验证。请在“复制设置”中设置密钥。",
  "disk.ipsec-blocked": "节点之间无法建立 IPsec 连接。请在它们之间开放 UDP 端口 {port}，然后重试。",
  "disk.no-ipsec-package":
    "无法加密复制流量：{node} 的软件源中没有 strongSwan。RHEL 系列可从 EPEL 获得。请添加这样的软件源，或改用专用网络。",
  "disk.no-ipsec-other-ipsec":
    "无法加密复制流量：{node} 上正在运行另一个 IPsec 服务。请停止它，或改用专用网络。",
  "disk.no-ipsec-kernel":
    "无法加密复制流量：{node} 的内核不支持 IPsec。请安装其附加内核模块，或改用专用网络。",
  "attention.disk-not-encrypted": "其数据以明文形式通过客户端所在的网络。",
  "attention.disk-kernel-name":
    "重启后 {node} 上的 {device} 可能指向其他磁盘。请排空该节点，并在两个节点的 /etc/drbd.d/{drbd}.res 中改用 /dev/disk/by-id 或 by-path 下的名称。",
  "attention.disk-settings-differ": "两个节点报告的设置不一致。如果持续如此，请重新应用复制设置。",
  "attention.disk-secrets-differ":
    "两个节点上 {disk} 的密钥不一致，节点之间将无法重新连接。请在“复制设置”中设置新密钥。",
  "finding.drbd-untested": "控制台未经 DRBD 9 测试。投入使用前请先测试故障转移。",
  "cancelled.new-disk": "{user} 已取消此操作，未创建磁盘。现有文件系统的数据保持不变，但可能已略微缩小。",
  "step.make-space-volume": "在 {node} 的卷组 {place} 中创建逻辑卷",
  "step.make-space-file": "在 {node} 的 {place} 中预分配文件",
  "space.file-system":
    "{folder} 位于 {type} 文件系统上，预分配无法保证其空间。未做任何更改。请选择卷组，或 ext4、XFS 上的目录。",
  "space.not-local":
    "{place} 位于群集磁盘、网络存储、精简配置存储或临时存储上。未做任何更改。请选择此服务器本地磁盘上的空间。",
  "space.not-at-boot":
    "{folder} 为只读，或其当前挂载与 `/etc/fstab` 的开机挂载不一致。未做任何更改。请选择其他位置。",
  "space.not-private": "{folder} 是链接，或可被 root 以外的用户修改。未做任何更改。请选择其他位置。",
  "space.unknown": "此服务器未在 {place} 中提供空间。未做任何更改。请从其提供的位置中选择。",
  "space.group-unfit": "卷组 {group} 为只读、不完整、共享或开机时不会激活。未做任何更改。请选择其他位置。",
  "space.no-room-volume": "{node} 上的卷组 {place} 可用 {free} MiB，但需要 {needed} MiB。未做任何更改。",
  "space.no-room-file":
    "扣除系统预留后，{node} 上的 {place} 可用 {free} MiB，但需要 {needed} MiB。未做任何更改。",
  "space.no-direct-io": "{folder} 所在的文件系统不支持直接 I/O。文件已删除。请选择其他位置。",
  "space.not-made-here": "{device} 不是控制台创建的逻辑卷或文件。未做任何更改。",
  "field.space.device-or-place": "请指定设备或位置中的一项",
  "field.space.no-data": "新建的逻辑卷或文件没有可保留的数据",
  "field.space.covered": "会遮盖该磁盘自身的文件",
  "field.space.size": "仅在指定位置时需要，且必须填写",
  "step.free-space": "删除 {node} 上的 {device}",
  "attention.disk-file": "承载 {disk} 磁盘的文件未完全分配空间或已丢失。",
  "attention.disk-file-holes": "{node} 上的 {file} 存在空洞。该节点每分钟尝试重新分配一次。",
  "attention.disk-file-no-room":
    "{node} 上的 {file} 存在空洞，而所在文件系统没有足够空间填补。文件系统写满时此副本将故障。请释放一些空间。",
  "attention.disk-file-missing":
    "{node} 上的 {file} 已被删除、移动或替换，此副本在重启后将丢失。请先备份数据。如果另一节点的副本完好，请重启 {node}，然后选择“更换故障磁盘”。",
  "space.snapshots-kept":
    "{device} 已清除，但其快照中仍有数据。如需连同逻辑卷一起删除，请在“存储”页面选择“删除保留的副本”。",
  "step.shrink": "检查并缩小 {node} 上 {device} 的文件系统",
  "step.set-secret": "在两个节点上设置新密钥",
  "step.remove-key": "停止加密复制流量",
  "step.set-key": "为两个节点设置新的 IPsec 密钥",
  "step.extend-volume": "扩大 {node} 上的逻辑卷或文件",
  "disk.choose-by-hand":
    "控制台无法在两个以上的 DRBD 节点之间选择。未做任何更改。要保留 {node} 的数据，请按手册中的“手动处理脑裂”操作。该磁盘在 DRBD 中的名称是 {drbd}。",
  "disk.file-exists": "此服务器上已存在 {file}。未做任何更改。请选择其他名称。",
  "disk.of-other-drbd": "{device} 属于 DRBD 资源 {drbd}。未做任何更改。",
  "disk.sectors-differ":
    "两块磁盘的扇区大小不同（{one} 和 {other} 字节），其中一块可能出现 I/O 错误。未做任何更改。请选择逻辑扇区大小相同的磁盘。",
  "disk.not-clean":
    "{device} 上的文件系统已被其他服务器挂载、未正常卸载或存在错误。未做任何更改。请先确认没有服务器或虚拟机在使用它，然后再运行 `e2fsck -f {device}`。",
  "disk.changed": "{device} 上已不是之前检查的文件系统，未对其做更改。",
  "disk.not-shrunk": "无法检查或缩小 {device} 上的文件系统，其数据保持不变。原因请见详细信息。",
  "disk.no-undo-space": "撤销文件需要 {folder} 中有 {megabytes} MB 空间。未做任何更改。请先释放空间。",
  "disk.shrink-interrupted":
    "缩小过程被中断，{device} 上的文件系统可能已损坏，请勿挂载。请恢复备份，或复制该磁盘后尝试 `e2undo {undoFile} COPY` 和 `e2fsck -f COPY`。断电后撤销文件可能不完整。",
  "disk.set-up-interrupted":
    "控制台在创建 {disk} 期间重启。“存储”页面会显示该磁盘是否已创建，或提供撤销创建的选项。",
  "disk.not-adjusted":
    "未设置密钥，因为 DRBD 还会更改 {drbd} 的磁盘或连接。请先更换故障磁盘。如果编辑过 DRBD 的配置文件，请运行 `drbdadm adjust {drbd}`。",
  "disk.cannot-extend": "{node} 最多只能容纳 {megabytes} MiB。请选择较小的容量，或先扩大其磁盘或卷组。",
  "disk.growth-too-small": "扩容量必须大于 {megabytes} MiB。未做任何更改。",
  "disk.has-snapshot": "快照 {snapshot} 导致 {node} 上的卷无法扩容。请删除该快照，或在“扩容磁盘”中同意删除。",
  "disk.snapshot-open": "{node} 上的快照 {snapshot} 正在使用，卷无法扩容。请将其卸载，或等待导出结束。",
  "revised.replicated-disk-created": "创建了复制磁盘 {name}",
  "revised.replicated-disk-deleted": "删除了复制磁盘 {name}",
  "reason.disk-not-protected": "{disk} 的最新数据只在一个节点上。",
  "attention.disk-copying": "磁盘 {disk} 仍在同步，剩余 {megabytes} MB。完成之前只有 {node} 拥有全部数据。",
  "attention.disk-alone":
    "{disk} 的最新数据只在 {node} 上，因为没有其他节点与它连接。如果 {node} 此时发生故障，这些数据将缺失。",
  "attention.disk-old-takeover":
    "群集可能自动让 {node} 接管 {disk}，但 {node} 缺少连接中断以来 {user} 的全部写入。",
  "attention.disk-last-writes": "{node} 可以接管 {disk}，但可能缺少 {user} 最后的写入。",
  "attention.disk-lost-user": "{node} 与正在使用 {disk} 磁盘的 {user} 断开了连接，可能缺少最新数据。",
  "attention.disk-connect":
    "DRBD 不会自动重新连接。要恢复连接，请在 {nodes} 上运行 `drbdadm connect {resource}`。",
  "attention.disk-both-changed": "磁盘 {disk} 在两个节点上分别被修改过（脑裂）。请选择要保留的数据。",
  "attention.disk-no-failover": "在此之前只有 {node} 能使用该磁盘，其他节点无法接管。",
  "attention.disk-none-used": "在此之前没有节点使用该磁盘。",
  "attention.disk-old-served": "故障转移后群集会使用另一份副本，最新数据将缺失。",
  "attention.disk-old-only": "磁盘 {disk} 未被使用，因为 {nodes} 上的数据可能过旧。",
  "attention.disk-start-newest": "请启动拥有最新数据的节点。如果该节点已无法恢复，再决定使用旧数据。",
  "attention.disk-failed": "{disk} 的底层磁盘发生故障，只剩一份副本。请更换故障磁盘。",
  "attention.disk-incomplete": "没有节点拥有 {disk} 的完整副本，因此无法使用。",
  "attention.disk-waits": "{group} 已中断，正在等待拥有最新数据的 {node}。",
  "attention.disk-waits-perhaps": "{group} 已中断，正在等待 {node}，该节点可能有更新的数据。",
  "attention.disk-needs-disk": "{nodes} 没有可存放第二份副本的磁盘。",
  "reason.node-has-no-copy": "{node} 上没有 {disk} 的副本。",
  "revised.copy-added": "为 {node} 添加了 {disk} 的副本",
  "evidence.disk-no-copy": "该磁盘未复制到此节点。",
  "evidence.disk-failed": "其磁盘已故障或丢失。",
  "evidence.disk-both-changed": "它含有另一份副本没有的写入。",
  "evidence.disk-in-use": "正在使用。",
  "evidence.disk-wrote-alone": "它在没有另一份副本的情况下继续运行过。",
  "evidence.disk-seen-last": "它最后一次报告时拥有最新数据。",
  "evidence.disk-used-last": "它最后使用该磁盘，可能有尚未发送的写入。",
  "evidence.disk-left-behind": "它缺少连接中断以来的全部写入。",
  "evidence.disk-last-writes": "它可能缺少另一节点最后的写入。",
  "evidence.disk-barred": "连接中断时 DRBD 已禁止使用它。",
  "evidence.disk-missed-writes": "另一个节点在没有它的情况下继续运行过。",
  "evidence.disk-incomplete": "副本不完整。",
  "evidence.disk-restarted": "它尚未与另一份副本比对。",
  "step.stop-using-copy": "停止在 {node} 上使用 {disk}",
  "step.prepare-copy": "在 {node} 上配置 {disk}",
  "step.move-replication": "在 {node} 上改用新地址复制 {disk}",
  "step.check-replicated-disk": "检查复制磁盘 {disk}",
  "step.copy-good": "{node} 的 {device} 上有 {disk} 的全部数据",
  "step.copy-old": "{node} 的 {device} 上 {disk} 的数据可能过旧或不完整",
  "step.copy-erase": "{node} 上的 {device} 已擦除",
  "finding.copy-old":
    "它保留 DRBD 签名，以免被误认为完好的副本。如仍要使用，请运行 `wipefs --all --types drbd {device}`。",
  "finding.copy-away": "{node} 未连接。其磁盘保留数据和 DRBD 签名。",
  "finding.no-third-copy": "该磁盘已有两份副本，因此其组不会在 {node} 上运行。",
  "finding.needs-disk": "{node} 尚无副本。请通过“更换故障磁盘”为其指定一块空磁盘。",
  "finding.needs-drbd": "此磁盘由其他工具创建。请以相同方式在 {node} 上安装和配置 DRBD。",
  "finding.check-addresses":
    "控制台无法修改 {drbd} 的 DRBD 配置文件。如果其中含有已更改的地址，请在两个节点上修改，然后运行 `drbdadm adjust {drbd}`。",
  "disk.address-needs-node":
    "{disk} 通过此网络复制，而 {node} 目前无法改用新地址。未做任何更改。请先启动并更新其代理。",
  "disk.no-clone-max":
    "{clone} 没有限制实例数，加入第三个节点后 DRBD 会在所有节点上停止。未做任何更改。请先将其元属性 `clone-max` 设为 2。",
  "disk.cannot-keep":
    "{node} 上没有正在运行的 {disk} 副本。未做任何更改。请启动或恢复该节点，或选择另一份副本。",
  "disk.in-maintenance": "维护期间群集无法停止在 {node} 上使用 {disk}。未做任何更改。请先结束维护。",
  "disk.still-in-use": "{seconds} 秒后群集仍在使用 {drbd}。没有数据被覆盖。请检查其服务为何没有停止。",
  "disk.not-known-failed":
    "{node} 上没有运行 DRBD，但无法确认其 {disk} 的磁盘已故障。未做任何更改。请先恢复该节点或启动其群集服务。",
  "disk.not-erased":
    "复制已结束，但 {device} 未被擦除：该设备无法读取，或不是 DRBD 的副本。请检查该设备并手动擦除。",
  "disk.numbers-used":
    "{drbd} 需要设备号 {minor} 和端口 {port}，但此服务器上的另一个 DRBD 资源已占用其中之一。未做任何更改。",
  "disk.names-differ":
    "DRBD 9 要求节点名（{node}）与主机名（{hostname}）一致，否则第一次故障就会使磁盘在两个节点上都停止。未做任何更改。",
  "step.check-disk": "检查 {node} 上的 {device}",
  "step.make-copy": "在 {node} 上设置 {device} 的复制",
  "step.format-disk": "在 {disk} 上创建文件系统",
  "disk.two-nodes": "复制磁盘需要恰好有两个节点的群集。未做任何更改。",
  "disk.one-per-node": "请在每个节点上各选择一块磁盘。未做任何更改。",
  "disk.no-address": "{node} 在网络 {network} 中没有地址，无法通过该网络复制。未做任何更改。",
  "disk.same-disk":
    "两个节点看到的是同一块磁盘（{device}），第二份副本会在同一块磁盘上。未做任何更改。请为每个节点选择各自的磁盘。",
  "disk.sizes-differ":
    "磁盘大小不同：{one} 上为 {oneMegabytes} MB，{other} 上为 {otherMegabytes} MB。未做任何更改。请选择大小相同的磁盘或分区。",
  "disk.missing": "此服务器上没有磁盘 {device}。未做任何更改。",
  "disk.is-used": "{device} 正在使用：已挂载，或包含分区或卷。未做任何更改。",
  "disk.unreadable": "无法读取 {device}，它可能已损坏。未做任何更改。",
  "disk.read-only": "{device} 是只读的。未做任何更改。",
  "disk.not-empty":
    "{device} 不为空（{found}），因此没有覆盖。未做任何更改。如果不需要其中的数据，请先清除：`wipefs --all {device}` 和 `dd if=/dev/zero of={device} bs=1M count=1`。",
  "disk.too-small": "{device} 小于 {megabytes} MB。未做任何更改。",
  "disk.mount-point-used": "此服务器上的挂载点 {mountPoint} 已存在且不为空。未做任何更改。请选择其他目录。",
  "disk.name-used": "此服务器上的 DRBD 已有资源 {drbd}。未做任何更改。请选择其他名称。",
  "disk.no-module":
    "此服务器的内核（{kernel}）没有 DRBD 模块。未做任何更改。请为该内核安装 `drbd` 模块：Debian 标准内核自带，Ubuntu 在 `linux-modules-extra` 中，SUSE 在 `drbd-kmp-default` 中，RHEL 系列可从 ELRepo 获取。",
  "step.stop-copy": "停止 {node} 上的 {disk}",
  "step.release-copy": "结束 {node} 上 {disk} 的复制",
  "disk.in-group": "组 {group} 还包含 {resources}。未做任何更改。请先删除这些资源，或把它们移到其他组。",
  "disk.node-away": "{node} 未连接，无法在该节点上移除复制。未做任何更改。请先启动该节点。",
  "step.keep-data": "保留 {node} 上 {disk} 的数据",
  "step.discard-data": "覆盖 {node} 上 {disk} 的数据",
  "disk.not-replicated": "{disk} 不是此群集的复制磁盘。未做任何更改。",
  "disk.nothing-to-choose": "{disk} 的副本之间已没有冲突，无需选择。未做任何更改。",
  "disk.state-unknown":
    "控制台目前无法比较 {disk} 的各个副本。未做任何更改。请在其所有节点及代理恢复响应后重试。",
  "disk.other-in-use":
    "群集正在使用 {node} 上 {disk} 的数据，但该节点的代理没有响应。未做任何更改。请先启动该代理。",
  "disk.in-use": "此服务器上 {drbd} 的副本正在使用，因此没有覆盖。",
  "disk.not-up": "此服务器上的 DRBD 尚未启动 {drbd}。此处未做任何更改。请检查群集是否在该服务器上运行。",
  "disk.not-connected": "{drbd} 的副本在 {seconds} 秒后仍未连接。DRBD 会继续尝试。请检查节点之间的复制网络。",
  "attention.disk-differs": "校验发现 {disk} 的两份副本不一致。故障转移后文件可能损坏。",
  "step.inspect-copies": "检查 {disk} 的两份副本",
  "step.configure-copy": "在 {node} 上应用设置",
  "step.compare-copies": "开始校验",
  "step.repair-copy": "开始覆盖 {node} 上的差异",
  "step.grow-disk": "扩容 {disk} 及其文件系统",
  "disk.made-by-others":
    "两个节点上 {drbd} 的配置并非都由控制台生成。未做任何更改。请使用 `drbdadm` 管理此磁盘。",
  "disk.needs-node": "{node} 未连接。未做任何更改。请先启动该节点及其代理。",
  "disk.not-in-use": "没有节点在使用 {disk}。未做任何更改。请先使其所在的组联机。",
  "disk.not-complete": "{drbd} 的两份副本必须已连接且完整。未做任何更改。请在磁盘受保护后重试。",
  "disk.comparing": "正在校验 {drbd} 的副本。未做任何更改。请在校验结束后重试。",
  "disk.no-differences": "未发现 {drbd} 的副本之间有差异。未做任何更改。",
  "disk.repair-from-owner":
    "{node} 正在使用 {disk}，因此只能保留该节点的数据。未做任何更改。要保留另一份副本，请先移动该组。",
  "disk.no-room": "{drbd} 已占满两块底层磁盘中较小的一块。未做任何更改。请先扩大两个节点上的底层磁盘。",
  "disk.not-grown":
    "{seconds} 秒后 DRBD 仍未完成 {drbd} 的扩容。文件系统大小不变。请检查两个节点的内核日志后重试。",
  "disk.not-failed": "此服务器上 {drbd} 的磁盘没有故障。未做任何更改。",
  "disk.no-copy": "{disk} 没有复制到 {node}。未做任何更改。",
  "disk.no-source": "其他节点上没有可同步到 {node} 的 {disk} 完整副本。未做任何更改。",
  "field.disk.path-invalid": "不是 /dev 下的磁盘路径",
  "field.disk.mount-point-invalid": "不是专用目录，例如 /srv/data",
  "reason.node-lacks-data": "{node} 上没有 {disk} 的最新数据。",
  "attention.timeout-too-short":
    "{resource} 的检查在 {seconds} 秒后超时，但另一节点故障时复制磁盘可能暂停 {needed} 秒。请在资源属性中调大超时时间。",
  "step.copy-existing": "开始同步 {disk} 的数据",
  "step.snapshot-copy": "在 {node} 上为 {disk} 创建快照",
  "disk.no-snapshot": "此服务器上的 {drbd} 副本不在留有快照空间的 LVM 卷上。未做任何更改。",
  "disk.cannot-take-over": "{device} 上不是普通的 ext4 文件系统，无法接管其数据。未做任何更改。",
  "disk.in-fstab": "此服务器开机时会挂载 {device}。未做任何更改。请先从 `/etc/fstab` 中删除对应的行。",
  "disk.no-link":
    "节点在 {seconds} 秒内未能建立连接，{drbd} 未创建。请检查复制网络，并确认防火墙已放行 7789 起的 TCP 端口。",
  "disk.drbd-too-new":
    "控制台无法在 DRBD 9 下更改这些设置，设置保持不变。请在两个节点上编辑 /etc/drbd.d/{drbd}.res 并运行 `drbdadm adjust {drbd}`。",
  "commands.none-drbd-settings":
    "这些设置位于 DRBD 的文件中，而不在 Pacemaker 中：请在两个节点上编辑 /etc/drbd.d 并执行 `drbdadm adjust`。",
  "commands.none-drbd-steps":
    "pcs 和 crm 不管理 DRBD 数据，而两个节点上的 `drbdadm` 步骤取决于各副本当时的状态。",
};

const replicatedDiskOperationTypes: typeof enOperationTypes = {
  "replicated-disk/create": "创建复制磁盘",
  "replicated-disk/configure": "更改复制设置",
  "replicated-disk/compare": "开始校验副本",
  "replicated-disk/repair": "修复差异",
  "replicated-disk/grow": "扩容复制磁盘",
  "replicated-disk/replace": "更换故障磁盘",
  "replicated-disk/free-space": "删除保留的副本",
  "replicated-disk/delete": "删除复制磁盘",
  "replicated-disk/keep-data": "选择要保留的数据",
};

/** Buttons of attention items. */
const replicatedDiskRemedies = {
  "repair-copies": "修复差异…",
  "replication-settings": "复制设置…",
  "grow-disk": "扩容磁盘…",
  "replace-disk": "更换故障磁盘…",
  "choose-data": "选择要保留的数据…",
};

export const replicatedDiskWords = {
  screens: { replicatedDisks },
  phrases: replicatedDiskPhrases,
  operations: replicatedDiskOperationTypes,
  remedies: replicatedDiskRemedies,
};
