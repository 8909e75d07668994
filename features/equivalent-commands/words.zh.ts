import type * as en from "@/features/equivalent-commands/words.en";

/** Chinese texts about the commands of pcs and crm. */
export const equivalentCommands: typeof en.equivalentCommands = {
  title: "对应的 pcs / crm 命令",
  hint: "请在任一节点上以 root 身份运行。这些命令不经过控制台的安全检查，其更改在这里会显示为其他工具所做的更改。",
  none: "此操作没有可用的 {tool} 命令。",
};

export const commandPhrases: Record<keyof typeof en.commandPhrases, string> = {
  "commands.partial":
    "这些命令可能只涵盖部分工作：不包括软件包、文件、磁盘、见证和链路选项；crm 命令也不包括 corosync.conf。",
  "commands.remote": "访问各节点时，pcs 需要先执行 pcs host auth。",
  "commands.masked": "请将 {mask} 替换为实际密码。",
  "commands.afterwards": "如果它更改了 Pacemaker 配置，操作成功后会显示相应命令。",
};
