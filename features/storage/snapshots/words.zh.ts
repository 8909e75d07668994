import type * as en from "@/features/storage/snapshots/words.en";

/** Chinese texts about snapshots. */
const snapshots: typeof en.snapshots = {
  verbs: {
    "finish-rollback": "完成回滚…",
    "enlarge-snapshot": "扩容快照…",
  },
  title: "{disk} 的快照",
  one: "{disk} 的快照，{at}",
  silent: "{nodes} 上的快照目前未知。",
  impossible: "磁盘联机，且位于 LVM 卷上或由本控制台以 btrfs 创建时，才能使用快照。",
  none: "尚无快照。",
  store: "{node}：{kind}，可用 {free}",
  kind: {
    lvm: "LVM",
    thin: "LVM 精简池",
    btrfs: "btrfs",
  },
  scheduled: "计划保留每小时快照 {hourly} 个、每日快照 {daily} 个、每周快照 {weekly} 个。",
  unscheduled: "未设置计划",
  exported: "导出到 {to}。上次导出：{at}",
  notExported: "导出到 {to}。尚未完成过导出。",
  column: {
    at: "创建时间",
    node: "节点",
    purpose: "类型",
    used: "已用空间",
    state: "状态",
  },
  purpose: {
    manual: "手动",
    scheduled: "计划",
    transfer: "传输用",
    "split-brain": "脑裂后被放弃的数据",
    "before-rollback": "回滚前",
    "before-switch": "应用另一站点的副本前",
  },
  used: "{size} 的 {percent}%",
  mountedAt: "已挂载到 {mountPoint}",
  state: {
    usable: "未挂载",
    full: "已写满，无法使用",
    merging: "正在回滚",
    pinned: "回滚正在使用",
  },
  range: "请输入 {min} 到 {max} 之间的整数。",
  take: {
    title: "为 {disk} 创建快照",
    action: "创建快照",
    text: "快照保留文件的当前状态，服务不会中断。快照与数据位于同一磁盘，不能代替备份。",
  },
  settings: {
    open: "快照设置",
    title: "{disk} 的快照设置",
    action: "保存设置",
    text: "计划快照由正在使用磁盘的节点创建，控制台关闭时也会执行。首个快照将在五分钟内创建，超出保留数量的会被删除。",
    hourly: "每小时快照保留数",
    daily: "每日快照保留数",
    weekly: "每周快照保留数",
    automatic: "根据可用空间自动确定大小",
    tooSmall:
      "{node} 上 {size} MiB 的新快照可能在宕机后的重新同步中失效，至少需要 {needed} MiB。请改用该大小、减少保留数量，或扩容卷组。",
    size: "每个快照的空间（MiB）",
    sizeHint: "磁盘变化量超过此大小后快照即失效。每个快照都会降低写入速度，请勿保留过多。",
    hook: "静默程序",
    hookHint: "可选，用于数据库。每次快照前以参数 freeze 调用，快照后以参数 thaw 调用。",
    notAPath: "请输入完整路径，例如 /opt/db/hook。",
  },
  export: {
    open: "导出设置",
    title: "导出 {disk}",
    action: "立即导出",
    text: "复制新快照中的文件，随后读回副本并与快照比对。服务不会中断。",
    place: "导出位置",
    places: {
      server: "备份服务器（通过 SSH）",
      directory: "所有节点上都有的目录",
      none: "不导出",
    },
    placeHint: {
      server: "服务器上需要安装 rsync。如果尚未授权各节点的公钥，保存时会显示这些公钥。",
      directory: "请使用支持 Linux 权限的网络共享，例如 NFS。",
      none: "已导出的副本会保留在原处。",
    },
    host: "服务器",
    user: "用户",
    port: "SSH 端口",
    directory: "目录",
    schedule: "计划",
    every: "{hours, plural, =0 {仅手动} =1 {每小时} =24 {每天} =168 {每周} other {每 # 小时}}",
    keep: "保留副本数",
  },
  mount: {
    action: "挂载",
    text: "此快照中的文件将以只读方式挂载到 {node}。之后可在此处下载，或以 root 身份在节点上复制。",
  },
  files: {
    action: "获取文件",
    folder: "文件夹",
    top: "根目录",
    search: "在此文件夹中搜索",
    name: "名称",
    size: "大小",
    changed: "修改时间",
    empty: "此文件夹为空。",
    noMatch: "此文件夹中没有匹配的名称。",
    other: "链接和设备文件无法下载。",
    hint: "单击文件即可下载。文件夹和超过 {max} MiB 的文件，请以 root 身份在 {node} 上复制。",
    cut: "共 {count, number} 项，仅显示前 {shown, number} 项。请通过搜索查找其余项。",
  },
  unmount: {
    action: "卸载",
    text: "将在 {node} 上卸载此快照，快照本身会保留。",
  },
  delete: {
    action: "删除",
    text: "删除后将无法恢复 {at} 的文件。{disk} 的当前文件不受影响。",
  },
  rollBack: {
    action: "回滚",
    enlarges: "快照将先扩容到 {size} MiB，以免回滚期间发生宕机时失效。",
    noRoom: "要使快照在回滚期间宕机后仍然可用，卷组还缺少 {missing} MiB。请尽量先删除其他快照或扩容卷组。",
    accept: "我接受回滚期间宕机可能同时损毁磁盘和快照的风险",
    text: "{at} 之后写入 {disk} 的所有数据都将丢失。回滚期间其服务处于脱机状态，完成后自动启动。如需保留当前文件，请先创建快照。通过 iSCSI 或 NFS 使用此磁盘的其他服务器必须先卸载。",
  },
  finish: {
    title: "完成 {disk} 的回滚",
    action: "完成回滚",
    text: "将在 {node} 上从 {percent}% 处继续回滚到 {at} 的快照，随后启动磁盘及其服务。",
    nothing: "此磁盘目前没有可继续的回滚。",
    running: "磁盘正在回滚：{percent}%。",
    stopped: "磁盘只恢复了一部分，无法挂载。回滚在 {percent}% 处中断。",
    noSource: "磁盘只恢复了一部分，无法挂载。请启动快照所在的节点，或回滚到任一可用快照。",
  },
  enlarge: {
    title: "扩容 {disk} 的快照",
    action: "扩容",
    text: "{node} 上 {at} 的快照将从 {from} 扩容到 {to}。服务不会中断，可用于新快照的空间会相应减少。",
    nothing: "此快照目前无法扩容。",
  },
};

const snapshotPhrases: typeof en.snapshotPhrases = {
  "revised.export-changed": "更改了 {resource} 的导出设置",
  "revised.snapshots-changed": "更改了 {resource} 的快照设置",
  "attention.snapshot-missed": "{disk} 的计划快照未能按时创建。",
  "attention.export-missed": "{disk} 的上次导出失败或已逾期。",
  "attention.pool-filling":
    "{node} 上 {disk} 与其快照共用的空间已使用 {percent}%，写满后写入将失败。请在“存储”页面删除快照。",
  "attention.snapshot-full":
    "{disk} 的快照 {snapshot} 已写满，无法使用。请在“存储”页面将其删除，并为新快照分配更多空间。",
  "attention.snapshot-filling":
    "{disk} 的快照 {snapshot} 已使用 {percent}%，写满后即失效。请将其扩容（必要时先删除其他快照），或复制出所需文件。",
  "attention.half-restored": "{disk} 的回滚已中断，只恢复了一部分。完成回滚前无法挂载。",
  "attention.rollback-source-missing": "所需快照不可用。请启动快照所在的节点，或回滚到任一可用快照。",
  "cancelled.export": "{user} 取消了导出。已有副本未受影响。",
  "step.enlarge-snapshot": "扩容 {snapshot}",
  "step.take-snapshot": "创建快照",
  "step.check-snapshots": "检查 {node} 能否创建快照",
  "step.mount-snapshot": "挂载 {snapshot}",
  "step.unmount-snapshot": "卸载 {snapshot}",
  "step.delete-snapshot": "删除 {snapshot}",
  "step.check-rollback": "检查 {snapshot}",
  "step.roll-back-snapshot": "回滚到 {snapshot}",
  "step.check-destination": "检查 {node} 能否写入目标位置",
  "step.send-snapshot": "复制 {disk} 的快照并校验副本",
  "snapshot.impossible": "此服务器无法为 {disk} 创建快照。磁盘必须在此联机，且位于 LVM 卷上或以 btrfs 创建。",
  "snapshot.unknown": "此磁盘没有快照 {snapshot}。未做任何更改。",
  "snapshot.full": "快照 {snapshot} 已写满，无法使用。",
  "snapshot.not-mounted": "快照未挂载，或其所在的组已移动。请先挂载，再重试。",
  "snapshot-file.unknown": "快照中没有此文件或文件夹。链接不会被跟随。",
  "snapshot-file.too-large": "文件超过 {max} MiB。请以 root 身份在 {node} 上从已挂载的快照中复制。",
  "snapshot.services-late": "{disk} 已回滚并挂载，但其服务尚未全部运行。请勿再次回滚，请查看这些服务的日志。",
  "snapshot.merging": "此磁盘仍在回滚。未做任何更改。请稍后重试。",
  "snapshot.no-room": "需要 {needed} MiB，但可用于快照的空间只有 {free} MiB。请减小快照空间或删除快照。",
  "snapshot.pool-full": "磁盘与快照共用的空间已使用 {percent}%，写满将导致磁盘停止工作。请先删除快照或文件。",
  "snapshot.bad-hook": "{hook} 必须是每个节点上都存在且只有 root 能修改的可执行程序。",
  "snapshot.not-on-owner": "此快照所在的节点当前未使用该磁盘。请先将组移动到该节点。",
  "snapshot.left-offline":
    "回滚未完成，{disk} 保持脱机。原因见失败的步骤。如果“存储”页面显示磁盘只恢复了一部分，请选择“完成回滚”；否则请使其联机。",
  "snapshot.crash-risk":
    "此次回滚期间如发生宕机，磁盘和快照可能同时损毁。未做任何更改。请在卷组中释放 {missing} MiB，或接受此风险。",
  "snapshot.disk-left": "{disk} 已不在此节点上。回滚可以从中断处继续。",
  "snapshot.rollback-superseded": "磁盘上已没有此次回滚的记录，因此未继续执行。",
  "snapshot.pinned": "磁盘正在从 {snapshot} 恢复，不能删除或挂载此快照。请先完成回滚。",
  "snapshot.name-vanishes":
    "{disk} 挂载的是 {device}，该名称在回滚期间会消失。未做任何更改。请在其属性中将设备改为逻辑卷或 DRBD 设备，例如 /dev/卷组/逻辑卷。",
  "snapshot.cannot-resume":
    "{node} 上的代理无法继续中断的回滚，一旦中断磁盘将无法使用。未做任何更改。请先更新代理。",
  "snapshot.agent-too-old": "{node} 上的代理版本过旧，不支持此操作。请先更新代理。",
  "snapshot.cannot-enlarge": "此快照无需扩容，或其卷组已没有可用空间。未做任何更改。",
  "snapshot.mount-offline": "{disk} 已脱机。此时挂载快照会导致磁盘无法转移到其他节点。请先使 {disk} 联机。",
  "snapshot.export-to-itself": "该目录位于要导出的磁盘上。未做任何更改。",
  "snapshot.no-export": "{disk} 尚未设置导出。未做任何更改。",
  "snapshot.key-not-authorized":
    "备份服务器拒绝了此节点的公钥。请将以下一行添加到该用户的 `~/.ssh/authorized_keys` 后重试。该行只允许在此目录中使用 rsync；如经过 NAT，请填写服务器看到的地址：`{line}`",
  "snapshot.key-refused":
    "备份服务器未授权此节点的公钥。请将以下一行添加到该用户的 `~/.ssh/authorized_keys` 后重试：`restrict {key}`",
  "snapshot.no-destination": "无法使用目标位置：{said}",
  "snapshot.copy-differs":
    "{file} 的副本与快照不一致，本次副本无效。请检查目标磁盘，从已有副本中删除该文件后重试。",
  "commands.none-snapshot": "pcs 和 crm 不支持快照：代理会在当时持有该磁盘的节点上使用 LVM 或 btrfs。",
};

const snapshotOperationTypes: typeof en.snapshotOperationTypes = {
  "snapshot/take": "创建快照",
  "snapshot/configure": "更改快照设置",
  "snapshot/mount": "挂载或卸载快照",
  "snapshot/delete": "删除快照",
  "snapshot/enlarge": "扩容快照",
  "snapshot/roll-back": "回滚到快照",
  "snapshot/configure-export": "更改导出设置",
  "snapshot/export": "导出快照",
};

const snapshotRemedies: typeof en.snapshotRemedies = snapshots.verbs;

export const snapshotWords = {
  screens: { snapshots },
  phrases: snapshotPhrases,
  operations: snapshotOperationTypes,
  remedies: snapshotRemedies,
};
