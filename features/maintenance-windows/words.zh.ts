import type * as en from "@/features/maintenance-windows/words.en";

/** Chinese texts about maintenance windows. */
const maintenanceWindows: typeof en.maintenanceWindows = {
  verbs: { "maintenance-windows": "维护窗口…" },
  title: "{cluster} 的维护窗口",
  intro:
    "维护窗口期间不发送此群集的新告警，中断也不计入可用率。窗口到时自动结束，届时仍未解决的问题会发出通知。",
  now: "立即开始",
  from: "开始时间",
  past: "请输入将来的时间。",
  minutes: "时长（分钟）",
  reason: "原因",
  unmanaged: "同时让群集进入维护模式",
  managedHint: "群集仍会重启失败的资源并进行故障转移。",
  unmanagedHint:
    "窗口期间不会重启资源，也不会故障转移。窗口结束时，即使维护工作尚未完成，Pacemaker 也会重新接管并启动已停止的服务。",
  noFailover: "含群集维护模式",
  start: "开始维护窗口",
  schedule: "计划维护窗口",
  close: "关闭",
  end: "立即结束",
  remove: "删除",
  state: { planned: "已计划", open: "进行中", ended: "已结束" },
};

const maintenanceWindowPhrases: Record<keyof typeof en.maintenanceWindowPhrases, string> = {
  "maintenance-window.overlaps": "该时段与另一个维护窗口重叠。请选择其他时间，或先结束那个窗口。",
  "maintenance-window.too-many": "一个群集最多可以有 {count} 个已计划的维护窗口。请先删除一个。",
  "maintenance-window.unknown": "群集中没有此维护窗口。它可能已被删除。",
  "attention.window-minutes": "维护窗口：通知已静默，{minutes} 分钟后恢复。",
  "attention.window-hours": "维护窗口：通知已静默，约 {hours} 小时后恢复。",
  "attention.window-reason": "{by} 填写的原因：{reason}",
  "attention.dropped-windows": "{by} 的维护窗口：{count} 项",
  "attention.not-run-windows": "{by} 的维护窗口未能让群集进入维护模式。",
};

const maintenanceWindowRemedies: typeof en.maintenanceWindowRemedies = {
  "maintenance-windows": "维护窗口…",
};

const maintenanceWindowActions: typeof en.maintenanceWindowActions = {
  "maintenance-window/add": "添加维护窗口",
  "maintenance-window/end": "结束或删除维护窗口",
};

export const maintenanceWindowWords = {
  screens: { maintenanceWindows },
  phrases: maintenanceWindowPhrases,
  remedies: maintenanceWindowRemedies,
  audit: maintenanceWindowActions,
};
