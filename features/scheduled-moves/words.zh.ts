import type * as en from "@/features/scheduled-moves/words.en";

/** Chinese texts about scheduled moves. */
export const scheduledMoves: typeof en.scheduledMoves = {
  verbs: {
    "schedule-move": "新建定时切换…",
  },
  title: "新建定时切换",
  intro: "控制台会在指定时间切换组，因此届时控制台必须在运行。{minutes} 分钟内无法开始的切换将被跳过并报告。",
  group: "组",
  node: "目标节点",
  time: "时间",
  zone: "时区：{zone}",
  past: "请输入将来的时间。",
  noGroups: "群集中没有可切换的组。",
  asOfNow: "以上是现在切换的效果。到指定时间会再次检查群集。",
  schedule: "安排",
  cancel: "取消",
  close: "关闭",
  scheduled: "{group} 将于 {time} 切换到 {node}。可在“规划 ▸ 定时切换”中取消。",
  none: "没有定时切换。",
  by: "安排人",
  result: "状态",
  steps: "查看步骤",
  cancelMove: "取消切换",
  remove: "移除",
  state: {
    planned: "已安排",
    started: "正在切换",
    succeeded: "已切换",
    failed: "失败",
    skipped: "已跳过",
  },
};

export const scheduledMovePhrases: Record<keyof typeof en.scheduledMovePhrases, string> = {
  "scheduled-move.everywhere": "{group} 同时在多个节点上运行，无法切换。",
  "scheduled-move.banned": "{node} 不是 {group} 的可能所有者。请选择其他节点，或修改可能所有者。",
  "scheduled-move.fails-back": "{group} 会立即切回 {home}。请先修改其故障回复设置或首选所有者。",
  "scheduled-move.late":
    "切换未能在 {minutes} 分钟内开始：控制台未运行、{node} 不可用，或有其他更改正在进行。",
  "scheduled-move.too-many": "每个群集最多可安排 {count} 次切换，请先取消一次。",
  "scheduled-move.same-time": "该时间已安排了 {group} 的切换。",
  "scheduled-move.unknown": "该切换已开始或已被移除。",
  "attention.move-blocked": "{group} 到 {node} 的定时切换将无法按计划执行。",
  "attention.move-missed": "{group} 到 {node} 的定时切换未成功。",
};

export const scheduledMoveRemedies: typeof en.scheduledMoveRemedies = {
  "scheduled-moves": "查看定时切换",
};

export const scheduledMoveActions: typeof en.scheduledMoveActions = {
  "scheduled-move/add": "新建定时切换",
  "scheduled-move/remove": "取消或移除定时切换",
};
