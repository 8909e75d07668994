import type * as en from "@/features/storage/remote-site/words.en";

/** Chinese texts about remote sites. */
const remoteSite: typeof en.remoteSite = {
  verbs: {
    "choose-site": "选择活动站点…",
    "new-remote-site": "新建异地容灾…",
  },
  title: "{disk} 的异地容灾",
  role: {
    active: "本站点为活动站点",
    standby: "本站点为备用站点",
  },
  peer: "对端站点：{site}。每 {minutes} 分钟传输一次。",
  unknownSite: "未知",
  unknownTime: "最后一次传输",
  recoveryPoint: "恢复点：{at}。活动站点损毁时，此后的写入将丢失。",
  noRecoveryPoint: "备用站点上尚无已知的完整副本。",
  link: {
    title: "新建异地容灾",
    action: "建立容灾关系",
    text: "将磁盘的快照定期传输到另一个群集，本站点损毁时可由其接管。请先在该群集上创建容量大于数据量两倍的磁盘，并配置相同的应用程序。所有节点都需要运行 SSH 服务。",
    active: "本站点的磁盘",
    standby: "备用站点的磁盘",
    choose: "请选择磁盘",
    none: {
      active: "此群集没有尚未配置容灾的磁盘。",
      standby: "其他群集没有可用的磁盘。",
    },
    every: "传输间隔（分钟）",
    port: "节点的 SSH 端口",
    range: "请输入 {min} 到 {max} 之间的整数。",
    cost: "{disk} 上的服务将脱机。首次切换或演练时，其中的所有文件都会被替换。",
  },
  switch: {
    action: "切换到 {site}",
    text: "先停止服务，传输并校验最后的更改，再在 {site} 启动服务。数据不会丢失，传输方向随之反转。完成后请将客户端或 DNS 指向 {site} 的地址。",
  },
  choose: {
    action: "选择活动站点",
    lost: "活动站点未提供其磁盘或没有响应。接管将在备用站点用最后一个副本启动服务；如果它转为备用站点后尚未收到副本，则使用其自身的文件。只有另一站点有应答时，控制台才能停止它：请确认它确已停机。",
    both: "所选站点将以其现有文件保持或成为活动站点。另一站点停止服务并成为备用站点，其自身的文件会保留在其磁盘上，直到您将其删除。",
  },
  kept: {
    inPlace: "{site} 在 {path} 中保留着 {at} 的自有文件。下次演练或切换时会将其移到别处保存。",
    moved: "{site} 在 {path} 中保留着 {at} 的自有文件。",
    title: "{site} 保留的文件",
    action: "丢弃保留的文件",
    deleteMoved: "将删除 {path}。{at} 时仅存在于 {site} 的更改将永久丢失。",
    deleteInPlace: "下次演练或切换将替换 {path} 中的文件。届时，{at} 时仅存在于 {site} 的更改将永久丢失。",
  },
  rehearse: {
    action: "容灾演练",
    text: "传输一份新副本并逐个文件校验，然后在 {site} 基于该副本启动服务，再将其停止。活动站点照常运行，两边会短暂同时在线，因此不能使用相同的地址，也要避免重复发送邮件。",
  },
  unlink: {
    action: "解除容灾关系",
    kept: "以下保留的文件仍会留在磁盘上，但不再显示：{kept}。如需释放空间，请先将其丢弃。",
    text: "不再传输副本。两块磁盘上的文件都会保留，备用站点的服务保持脱机。",
  },
};

const remoteSitePhrases: typeof en.remoteSitePhrases = {
  "revised.site-active": "将 {resource} 设为活动站点",
  "revised.site-standby": "将 {resource} 设为备用站点",
  "revised.site-removed": "解除了 {resource} 的异地容灾",
  "attention.site-behind": "备用站点上没有 {disk} 的最新副本。",
  "attention.both-active":
    "{disk} 的两个站点都被视为活动站点，只有较晚的那个提供服务。请选择要保留哪个站点的数据。",
  "attention.both-standby": "{disk} 没有活动站点。请选择要保留哪个站点的数据。",
  "site.standby-offline":
    "这里是备用站点，{resource} 会在活动站点之外用旧数据提供服务。请使用“演练切换”、计划切换或“选择活动站点”。",
  "outdated.site-ticket": "{names}：远程站点接管后，本站点恢复时会用旧数据提供服务。",
  "attention.site-waits":
    "{disk} 的服务正在等待，因为另一个站点尚未确认它仍是备用站点。如果它没有接管，请选择本站点。",
  "revised.site-nodes": "更新了另一站点 {site} 的节点",
  "attention.site-lost": "活动站点未提供 {disk} 或没有响应。如果该站点已失效，请在备用站点接管。",
  "attention.site-wrong": "{disk} 的活动站点没有最新的文件。请选择要保留哪个站点的数据。",
  "reason.site-diverged": "两个站点都处于活动状态，各自可能有对方没有的写入。",
  "reason.site-unknown": "磁盘上没有记录哪个站点最后处于活动状态。",
  "reason.site-older": "其文件来自上次切换之前。",
  "step.site-not-told": "{disk} 的另一站点没有响应，仍保留旧的节点及其密钥。请在其恢复后演练一次切换。",
  "step.site-not-ended": "{disk} 的另一站点没有响应，仍保留其一端的链接。请在该站点移除链接。",
  "site.has-newer":
    "{site} 的文件比 {other} 的新，继续将覆盖这些文件。未做任何更改。请在“存储”页面选择活动站点。",
  "site.served-later":
    "{other} 在 {site} 之后成为活动站点，保留 {site} 将丢弃其间写入的数据。未做任何更改。请在“存储”页面选择活动站点。",
  "site.newest-unknown":
    "没有活动站点，且磁盘上没有记录哪个站点最后处于活动状态。未做任何更改。请在“存储”页面选择活动站点。",
  "step.site-keys-open": "{site} 的连接来自其自身以外的地址（例如经过 NAT），因此其密钥可从任意地址使用。",
  "site.copy-older": "此站点的文件比该副本新，文件未被更改。",
  "site.files-superseded": "此站点的文件来自上次切换之前，因此不会发送。",
  "step.apply-copy": "用最新副本替换 {site} 上的文件",
  "step.keep-files": "保留 {site} 的文件",
  "step.delete-copies": "删除 {site} 上的旧副本",
  "step.delete-kept-files": "丢弃 {folder}",
  "site.peer-silent": "另一站点没有任何节点报告群集正在运行，因此视为该站点已失联。",
  "site.no-room":
    "除此站点保留的文件外，演练还需要 {needed} MiB，但可用空间只有 {free} MiB。文件未被更改。请先在“存储”页面丢弃保留的文件。",
  "site.standby-rollback":
    "{disk} 是另一站点的备用磁盘。回滚会恢复其旧副本和旧角色，之后接管时将提供旧数据。请挂载快照并从中复制文件，或先移除站点链接。",
  "site.half-applied":
    "此站点的副本只应用了一部分，不能以这些文件成为活动站点。请选择另一站点，或在另一站点的磁盘脱机时从最新副本接管。",
  "site.copy-gone": "应用此副本期间，另一站点已用更新的副本将其替换。请重试。",
  "site.no-rrsync":
    "此服务器缺少 {file}，无法接收副本。请安装 `rsync-rrsync` 后重试。在较旧的版本上，请将 rsync 文档目录中的 `rrsync` 复制到该位置并设为可执行。",
  "site.no-ssh":
    "此服务器没有带 Ed25519 主机密钥（FIPS 模式下为 ECDSA）的 SSH 服务。请安装 `openssh-server` 后重试。",
  "site.odd-mount-point": "挂载点 {mountPoint} 只能包含 ASCII 字母、数字、点、连字符和下划线。",
  "site.no-copy": "此站点尚无完整副本，其文件未被更改。",
  "site.not-linked": "{disk} 未配置异地容灾。未做任何更改。",
  "site.linked": "{disk} 已配置异地容灾。未做任何更改。",
  "site.same-cluster": "备用站点必须是另一个群集。未做任何更改。",
  "cancelled.site-transfer": "{user} 取消了传输。{subject} 仍是活动站点。",
  "site.switch-interrupted":
    "切换被中断，且另一站点没有响应。两个站点的服务可能都已脱机。请在其恢复后重新切换；如果该站点已丢失，请使用“选择活动站点”。",
  "site.peer-unreachable": "对端站点无响应，或已解除此容灾关系。未做任何更改。",
  "site.peer-works":
    "{site} 的磁盘仍然联机，正常切换不会丢失数据。未做任何更改。如仍要强制接管，请先使其组脱机。",
  "site.not-standby": "{site} 不是某个活动站点的备用站点。未做任何更改。",
  "site.no-emergency":
    "此操作也会更改 {site}，但该群集未将其列为紧急操作。未做任何更改。请所有者在两个群集上同时列入或同时移除。",
  "site.needs-approval": "{site} 要求第二人批准。未做任何更改。请先为两个群集都启用第二人批准。",
  "commands.none-sites": "此操作需要协调两个群集并在其间复制数据，而 pcs 和 crm 只作用于单个群集。",
};

const remoteSiteOperationTypes: typeof en.remoteSiteOperationTypes = {
  "remote-site/link": "建立异地容灾",
  "remote-site/switch": "切换站点",
  "remote-site/rehearse": "容灾演练",
  "remote-site/delete-kept-files": "丢弃站点保留的文件",
  "remote-site/unlink": "解除异地容灾",
};

const remoteSiteRemedies = { "choose-site": "选择活动站点…" };

export const remoteSiteWords = {
  screens: { remoteSite },
  phrases: remoteSitePhrases,
  operations: remoteSiteOperationTypes,
  remedies: remoteSiteRemedies,
};
