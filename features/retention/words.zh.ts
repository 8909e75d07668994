import type { retention as en } from "@/features/retention/words.en";

const retention: typeof en = {
  verbs: { retention: "数据保留" },
  title: "数据保留",
  about: "控制台历史记录的保留期限。过期记录每小时清理一次。",
  change: "更改保留期限…",
  column: { kind: "记录", limit: "保留期限", stays: "过期后仍保留" },
  kind: { events: "事件", operations: "操作", revisions: "修订版本", availability: "可用性和维护窗口" },
  stays: {
    events: "每台服务器的最新事件，以及每个群集最近的故障转移",
    operations: "尚未结束的操作，以及控制台仍需使用的操作（例如逐出节点）",
    revisions: "每个群集最新的 20 个修订版本",
    availability: "无。报告会注明哪些测量数据已删除。",
  },
  noLimit: "不限",
  days: "{days, number} 天",
  others: "审计记录永不删除。过期的会话、邀请、令牌和旧通知会自动删除。",
  form: {
    title: "保留期限",
    limited: "删除旧记录",
    days: "保留天数",
    range: "请输入 {min, number} 到 {max, number} 之间的数字。",
    review: "预览",
    deletes: "以下记录将在一分钟内开始删除，删除后只能通过控制台备份恢复。",
    deletesNothing: "按此期限，目前不会删除任何记录。",
    count: "{kind}：{count, number} 条",
    save: "保存",
    saveAndDelete: "保存并删除 {total, number} 条记录",
    cancel: "取消",
  },
};

const retentionPages = { retention: "数据保留" };

const retentionActions = { "retention/change": "更改数据保留期限" };

export const retentionWords = {
  screens: { retention },
  pages: retentionPages,
  purposes: { retention: "控制台保留记录的时长。" },
  audit: retentionActions,
};
