import type { applications as english } from "@/protocol/phrases/applications";

export const applications: Record<keyof typeof english, string> = {
  "safety.part-deleted":
    "{part} 是 {application} 的组成部分，缺少它应用无法运行。如需移除，请删除应用 {application}。",
  "safety.part-changed":
    "对 {part} 的这项更改会使 {application} 脱离其数据，或导致两个节点同时写入。请保留原设置，或先删除应用 {application}。",
  "safety.application-deleted":
    "此更改会移除 {application}，但其配置会残留在节点上。请先删除应用 {application}。",
  "safety.not-set-up": "此更改会添加 {application}，但不会在节点上完成配置。请改用向导创建。",
  "safety.facts-changed": "此更改会改变哪个站点拥有 {application} 的最新数据。请改在“存储”页面切换站点。",
  "safety.group-stranded":
    "{group} 随 {clone} 的主实例运行，此后会在没有数据的情况下启动。请先删除 {group}，或解除它对 {clone} 的依赖。",
  "safety.last-copy-leaves": "{application} 唯一的最新数据副本在 {node} 上。请等到另一个节点同步完成。",
  "safety.last-copy-barred":
    "{application} 唯一的最新数据副本在 {node} 上，而此后该节点将无法运行它。请等到另一个节点同步完成。",
  "safety.last-copy-away":
    "{application} 唯一的最新数据副本在 {node} 上。请启动 {node}。如果它已无法恢复，请先在“存储”页面选择其他副本。",
  "safety.copies-unknown":
    "无法确定 {application} 唯一的最新数据副本是否在 {node} 上。请先使 {application} 在另一个节点上联机。",
  "safety.rename-unprotected":
    "无法确认 {application} 在 {node} 上的副本已同步，而重命名会使群集忘记哪个副本最新。请在所有副本同步后再重命名。",
  "safety.data-without-fencing":
    "{application} 需要隔离。没有隔离时，一次网络故障就会使两个节点同时写入其数据。请配置隔离设备，并保持隔离启用。",
  "step.follow-cluster": "更新 {node} 上的应用设置和密钥",
};
