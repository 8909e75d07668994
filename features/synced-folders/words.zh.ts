import type * as en from "@/features/synced-folders/words.en";

/** Chinese texts about synchronised folders and watched files. */
export const syncedFolders: typeof en.syncedFolders = {
  verbs: {
    "synchronise-folder": "同步文件夹…",
    "choose-folder-copy": "选择文件夹副本…",
    "watch-files": "监视文件…",
  },
  title: "同步文件夹 {path}（{group}）",
  direction: {
    "one-way": "从活动节点到其他节点",
    "both-ways": "双向",
  },
  inactive: "没有节点报告正在同步此文件夹，各副本可能不一致。",
  behind: "{way}：最多落后 {seconds} 秒（每 10 秒测量一次）。",
  notYet: "{way}：尚未完成同步。",
  excluded: "排除：{names}",
  conflicts: "{node} 上有 {count} 个冲突副本，位于 {folder}。请在该处核对后删除。",
  settings: "更改设置",
  save: "保存",
  group: "组",
  noGroup: "请先创建包含资源的组。",
  form: {
    title: "同步文件夹",
    action: "同步文件夹",
    text: "适用于网页、上传文件和配置，不适用于数据库。所有者和权限会一并复制。首轮同步会合并所有节点的文件；内容不同时以活动节点为准，另一版本保留为冲突副本。",
    directory: "文件夹",
    notAPath: "请输入完整路径，例如 /var/www。",
    taken: "此文件夹已在同步。",
    direction: "方向",
    "one-way": "同步方向随组自动切换。备用节点上的更改会被还原，并保留为冲突副本。",
    "both-ways": "任一节点上的更改和删除都会同步到所有节点。两个节点同时更改一个文件时，两个版本都会保留。",
    excludes: "排除",
    excludesHint: "名称或文件夹内的路径，以逗号分隔：*.log, app/tmp",
    notExcludes: "最多 50 个名称，每个不超过 200 个字符，路径用 / 分隔。",
    numbers: "按编号（UID、GID）而非名称匹配所有者",
    pause: "每轮同步的间隔（秒）",
    port: "节点的 SSH 端口",
    range: "请输入 {min} 到 {max} 之间的整数。",
  },
  remove: {
    title: "停止同步 {path}",
    action: "停止同步",
    text: "各节点保留现有文件和冲突副本。此后的更改在故障转移后将会缺失。",
    unfetched: "{node} 上可能有尚未同步到其他节点的更改，这些更改将只保留在该节点上。",
  },
  choose: {
    text: "持有最新文件的节点都无法运行该组。组将使用所选副本启动。其他节点恢复后，其上不一致的文件会先保留为冲突副本，再被替换。",
  },
  watch: {
    title: "监视文件",
    text: "适用于必须在所有节点上一致的配置和证书。每分钟比较一次，发现差异即告警，不会复制任何文件。",
    paths: "文件和文件夹（每行一个）",
    notPaths: "请输入最多 20 个完整路径，例如 /etc/ssl。",
    panel: "监视：{path}（{group}）",
    equal: "一分钟内检查一致",
    differs: "节点间不一致",
    unknown: "部分节点未报告",
  },
  compare: {
    action: "立即比较",
    running: "正在比较",
    compared: "已比较 {count, number} 个文件和文件夹（{at}）。",
    equal: "没有差异。",
    different: "有 {count} 处差异。",
    partial: "差异较多，仅显示其中 {count} 处。",
    silent: "以下节点未连接，未参与比较：{nodes}。",
    file: "文件",
    difference: "差异",
    kind: {
      missing: "缺失",
      content: "内容",
      rights: "所有者或权限",
    },
  },
};

export const folderPhrases: typeof en.folderPhrases = {
  "revised.folder-synchronised": "设置了 {path} 的同步",
  "revised.folder-removed": "停止了 {path} 的同步",
  "revised.watched-files": "更改了 {group} 的监视文件",
  "step.check-folder": "检查 {path}",
  "step.connect-folder": "交换密钥并测试节点间的连接",
  "step.forget-folder": "删除 {node} 上该文件夹的密钥",
  "folder.of-the-node":
    "无法同步 {path}，因为每个节点都需要自己的 {own}。未做任何更改。请选择应用自己的文件夹。",
  "folder.database":
    "{path} 包含数据库数据。复制处于打开状态的数据库会得到损坏的副本。未做任何更改。请排除该数据库，并改用群集磁盘或数据库复制来保护。",
  "folder.overlaps": "{path} 与组 {group} 已在同步的 {other} 重叠。同步文件夹不能相互嵌套。未做任何更改。",
  "folder.on-disk": "{path} 与 {disk} 挂载的文件系统重叠，其中的文件无需同步。未做任何更改。",
  "folder.link": "{path} 经符号链接指向 {real}。未做任何更改。请输入实际路径。",
  "folder.is-file": "{path} 是文件。未做任何更改。请输入文件夹。",
  "folder.missing": "所有节点上都不存在 {path}。未做任何更改。请检查路径，或先创建它。",
  "folder.too-many": "{path} 中的文件和文件夹超过 {max} 个。未做任何更改。请选择较小的文件夹。",
  "folder.too-large": "{path} 超过 {mib} MiB，无法监视。未做任何更改。",
  "folder.no-room": "副本在 {node} 上需要 {needed} MiB，但只有 {free} MiB 可用。未做任何更改。",
  "folder.no-ssh": "此服务器没有带 Ed25519 主机密钥的 SSH 服务。未做任何更改。请安装 `openssh-server`。",
  "folder.no-connection":
    "无法通过 SSH 连接 {node}。其 SSH 服务必须正在运行并允许 root 使用密钥登录（`PermitRootLogin forced-commands-only` 即可）。详情：{reason}",
  "folder.no-group": "{group} 不是包含资源且同一时间只在一个节点上运行的组。未做任何更改。",
  "folder.one-node": "此操作至少需要两个已连接的节点。未做任何更改。",
  "folder.copies-differ":
    "各节点上 {path} 中的文件不一致，过时的副本可能成为同步源。未做任何更改。请在拥有最新文件的节点上运行该组，然后使用“同步文件夹”。",
  "folder.copy-is-newer":
    "各节点上 {path} 中的文件不一致，过时的副本可能成为同步源。未做任何更改。最后修改的文件在 {node} 上。请在该节点上运行该组，然后使用“同步文件夹”。",
  "folder.needs-node": "{node} 上的代理未连接，而此操作需要所有节点。未做任何更改。",
  "folder.agent-too-old": "{node} 上的代理版本过旧。未做任何更改。请更新代理。",
  "folder.unknown": "此群集既未同步也未监视 {path}。未做任何更改。",
  "revised.folder-keys": "更新了 {path} 的节点密钥",
  "step.folder-keys": "更新 {path} 的节点密钥和地址",
  "step.choose-folder-copy": "使用 {node} 上的 {path} 副本",
  "folder.no-quorum": "此节点没有仲裁，无法记录哪些副本是最新的。未做任何更改。",
  "folder.no-choice": "{path} 无需选择：有持有最新副本的节点可以运行该组，或副本状态未知。未做任何更改。",
  "folder.cannot-choose":
    "无法选择 {node} 上的 {path} 副本。未做任何更改。请选择在线、文件夹中有文件且代理为最新版本的节点。",
  "attention.folder-waits": "{group} 无法启动，正在等待 {nodes}：其他节点都没有 {path} 的最新文件。",
  "attention.folder-lost": "{group} 无法启动：{path} 的最后一个最新副本已离开群集。",
  "reason.folder-not-placed": "群集无法记录哪些节点持有最新副本，故障转移可能出错：{reason}",
  "reason.folder-no-copy":
    "其他节点都没有副本。如果文件已永久丢失，请停止同步该文件夹，组将在没有这些文件的情况下启动。",
  "reason.folder-not-current": "无法确认 {node} 有 {path} 的最新文件。",
  "reason.folder-served": "组正在此节点上运行，或最后在此节点上运行。",
  "reason.folder-never-complete": "此节点尚未完成任何一轮同步。",
  "reason.folder-missed-rounds": "此节点错过了若干轮同步。",
  "reason.folder-stopped": "同步已停止，此副本可能缺少之后的更改。",
  "reason.folder-not-reported": "此节点尚未报告该文件夹的状态。",
  "reason.folder-failed": "上一轮同步失败：{reason}",
  "reason.folder-emptied":
    "活动节点上的文件夹为空或不存在，因此其他副本保持不变。移动该组可恢复文件；在文件夹中新建一个文件则确认删除。",
  "reason.folder-new-node": "此节点是后来加入的。请重新保存文件夹设置以包含它。",
  "attention.folder-silent": "没有节点报告正在同步 {path}。故障转移可能丢失最近的更改。",
  "attention.folder-behind": "{node} 上的 {path} 同步滞后。故障转移后将缺少最近的更改。",
  "attention.folder-conflicts": "{node} 上保留着 {path} 中文件的冲突副本。",
  "attention.files-differ": "{path} 在节点间不一致。故障转移后 {group} 的行为可能不同。",
  "reason.folder-database":
    "{path} 是数据库文件，复制后会损坏，因此已被跳过。请将数据库移到别处，或将其排除。",
};

export const folderOperationTypes: typeof en.folderOperationTypes = {
  "folder/synchronise": "同步文件夹",
  "folder/remove": "停止同步文件夹",
  "folder/choose-copy": "选择文件夹副本",
  "folder/watch": "监视文件",
};

export const folderRemedies: typeof en.folderRemedies = {
  "choose-folder-copy": "选择副本…",
  storage: "查看存储",
};
