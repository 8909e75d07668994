import type { applicationData as en } from "@/components/i18n/en/application-data";

export const applicationData: typeof en = {
  standing: {
    newest: "最新",
    current: "已同步",
    behind: "落后",
    copying: "正在复制",
    absent: "无副本",
    unknown: "未知",
  },
  copy: {
    missing: "无响应",
    servedLast: "最后提供服务",
    notServedLast: "非最后提供服务的一方",
    written: "最后写入于 {at}",
    writtenUnknown: "最后写入时间未知",
    files: "最近更改的文件：",
    someFiles: "最近更改的文件（仅搜索了部分磁盘）：",
    filesUnknown: "无法读取此副本中的文件。",
    lacks: "缺少 {size}",
  },
  facts: {
    application: "应用程序",
    groups: "组",
    connect: "连接地址",
    readOnly: "只读连接地址",
    data: "{resource} 的数据",
  },
  node: {
    abandon: "{node} 已无法恢复。我放弃仅存在于 {node} 上的数据。",
    evict:
      "{node} 上有以下数据的副本。副本将保留在该服务器上，此后不再更新；控制台为它创建的密钥和账户将被移除。",
    confirmOff:
      "以下应用程序只会在拥有最新数据的节点上启动。如果只有 {node} 拥有最新数据，在您启动 {node} 或选择其他副本之前，它们将保持停止。",
  },
  delete: {
    title: "删除应用程序 {name}",
    action: "删除应用程序",
    erase: "删除并清除数据",
    part: "{part} 是 {name} 的组成部分，只能随应用程序一起删除。",
    text: "{name} 将停止，其所有组成部分将从群集中删除。控制台在节点上为它所做的配置也会被移除。",
    resources: "资源",
    rules: "规则",
    question: "如何处理数据？",
    data: {
      keep: "保留在节点上",
      erase: "在所有节点上清除",
      notErasable: "在所有节点上清除（控制台无法清除此类数据）",
    },
    newest: "{resource} 的最新数据保留在 {place} 上。",
    older: "请勿使用 {places} 上的副本：它可能已过时或不完整。",
    acceptUnknown: "无法确定哪个副本最新。仍要删除，我将自行比较各副本。",
    final: "清除的数据无法通过控制台恢复。",
    reason: "原因",
  },
  choose: {
    title: "选择要保留的数据：{application}",
    action: "使用此副本",
    use: "使用 {place} 的副本",
    which: "要保留的副本",
    recommended: "推荐",
    notNeeded: "目前无需选择：群集知道应使用哪个副本。",
    awaited: "最新数据在 {place} 上。启动它即可避免数据丢失。仅当它无法恢复时才选择其他副本。",
    perhapsAwaited: "{place} 无响应，且可能有更新的数据。请先启动它，再做选择。",
    switchOn: "启动 {place}",
    loss: {
      nothing: "不丢失数据。",
      since: "将丢失 {at} 之后写入的数据。",
      unknown: "将丢失仅存在于其他副本上的所有写入。",
    },
    accept: "我接受使用 {place} 造成的损失：{loss}",
  },
};
