import type { packages as english } from "@/protocol/phrases/packages";

export const packages: Record<keyof typeof english, string> = {
  "check.packages.repository-off": "缺少：{packages}。软件源 {repository} 未启用。",
  "check.packages.repository-off.remedy":
    "请在此处启用该软件源并安装软件包。软件源会保持启用，以便这些软件包获得更新。",
  "check.packages.unavailable": "所有软件源均未提供：{packages}",
  "check.packages.subscription":
    "这些软件包位于 {repository}，需要订阅。请在服务器上运行 `{command}`，然后重新分析。",
  "check.packages.manual": "这些软件包位于软件源 {repository}。请在服务器上运行 `{command}`，然后重新分析。",
  "check.packages.source-silent":
    "有软件源没有响应，或未启用任何软件源。请检查服务器的网络连接；需要订阅的系统还请检查是否已注册。如需代理服务器，请在软件包管理器或 `/etc/environment` 中设置。",
  "check.packages.no-source": "请在服务器上添加发行版的高可用软件源或其镜像，然后重新分析。",
  "packages.repository-missing":
    "此服务器的软件源均未提供 {packages}，因此未安装任何软件包。请在服务器上启用软件源 {repository}，然后重试。",
  "packages.not-offered":
    "此服务器的软件源均未提供 {packages}，因此未安装任何软件包。请添加提供这些软件包的软件源后重试。",
  "packages.database-unreadable":
    "无法读取此服务器的软件包数据库。详细信息中有具体错误。请修复数据库后重试。",
  "unit.no-options-file":
    "{unit} 没有 `EnvironmentFile`，无法设置其选项，因此未启动。请恢复软件包自带的单元文件，然后重试。",
  "task.packages.install.enable": "正在启用软件源 {repository}",
};
