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
    lacks: "缺少 {size}",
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
