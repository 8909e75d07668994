import type * as en from "@/features/pending-changes/words.en";

/** Chinese texts about pending changes. */
export const pendingChanges: typeof en.pendingChanges = {
  title: "暂存的更改",
  save: "暂存更改",
  notShown: "此表单不包含已暂存的更改。",
  full: "暂存的更改过多，请先应用或放弃。",
  noStorage: "此浏览器不允许保存，请直接应用更改。",
  notice: "此浏览器中暂存了 {count} 项更改，尚未应用到群集。",
  applying: "正在应用暂存的更改。",
  review: "查看更改…",
  intro: "这些更改将一次性应用：要么全部生效，要么全不生效。若修改了同一设置，以后一项为准。",
  apply: "全部应用",
  discard: "全部放弃…",
  confirmDiscard: "确认全部放弃",
  remove: "移除",
};
