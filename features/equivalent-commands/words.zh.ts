import type * as en from "@/features/equivalent-commands/words.en";

/** Chinese texts about the commands of pcs and crm. */
const equivalentCommands: typeof en.equivalentCommands = {
  title: "对应的 pcs / crm 命令",
  hint: "请在任一节点（或注释指定的节点）上以 root 身份运行。这些命令不经过控制台的安全检查，其更改在这里会显示为其他工具所做的更改。",
  none: "此操作没有可用的 {tool} 命令。",
};

const commandPhrases: Record<keyof typeof en.commandPhrases, string> = {
  "commands.partial":
    "这些命令可能只涵盖部分工作：不包括软件包、文件、磁盘、见证和链路选项；crm 命令也不包括 corosync.conf。",
  "commands.remote": "访问各节点时，pcs 需要先执行 pcs host auth。",
  "commands.masked": "请将 {mask} 替换为实际密码。",
  "commands.afterwards": "如果它更改了 Pacemaker 配置，操作成功后会显示相应命令。",
  "commands.native": "pcs 和 crm 不支持此操作，因此这里给出其他程序的命令，且只涵盖主要步骤。",
  "commands.no-crm": "crm 需要 root 的 SSH 访问才能更改其他节点上的 Corosync 文件，因此只显示 pcs 命令。",
  "commands.unchanged": "此操作没有可由 pcs 或 crm 完成的更改记录。",
  "commands.none-check": "此检查由代理执行，不做任何更改，因此没有对应命令。",
  "commands.none-console": "此操作针对控制台及其代理，pcs 和 crm 不涉及这些内容。",
  "commands.none-resume": "pcs 和 crm 无法继续中断的创建过程：使用它们时需先销毁群集再重新创建。",
  "commands.none-restore": "此操作恢复控制台保存的配置，而 pcs 和 crm 没有这份配置。",
  "commands.none-replace": "pcs 和 crm 无法更换节点的服务器：使用它们时需先移除节点再重新添加。",
  "commands.none-packages": "pcs 和 crm 不安装软件包：请使用各服务器的软件包管理器。",
};

export const commandWords = {
  screens: { equivalentCommands },
  phrases: commandPhrases,
};
