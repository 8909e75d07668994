import type { backups as en, backupPhrases as enPhrases } from "@/features/backups/words.en";

const backups: typeof en = {
  verbs: { backups: "备份" },
  title: "备份",
  about: "本控制台的备份，包含数据库、密钥和证书。群集的运行不依赖这些备份。",
  emptyTitle: "尚未设置备份",
  emptyText:
    "如果控制台所在的计算机损坏，所有服务器都必须重新加入，历史记录也会丢失。每天备份到另一台计算机可避免这种情况。",
  setUp: "设置备份…",
  settings: "设置…",
  backUpNow: "立即备份",
  running: "正在备份…",
  fact: {
    lastGood: "最近一次成功的备份",
    none: "暂无",
    next: "下次备份",
    off: "定时备份已停用。",
    kept: "保留",
    keptCount: "{count, plural, other {最新的 # 份定时备份}}",
    encryption: "加密",
    encrypted: "已启用",
    plain: "未启用。任何人拿到备份文件，都能控制本控制台及其服务器。",
    unreadable: "无法读取保存的密码短语和密钥。请打开设置并重新输入。",
  },
  restore: "要还原备份，请停止控制台，并在其所在的计算机上运行此命令。具体步骤见手册中的“还原控制台”。",
  restoreUnsure: "如果此备份已加密，请用 `--passphrase-file` 提供备份时设置的密码短语；否则请省略该选项。",
  restoreStored:
    "要还原备份，请先下载备份文件，停止控制台，再在其所在的计算机上运行此命令。具体步骤见手册中的“还原控制台”。",
  column: { at: "时间", by: "请求者", result: "结果", size: "大小", file: "文件" },
  schedule: "定时任务",
  state: { waiting: "等待中", running: "进行中", succeeded: "完成", failed: "失败" },
  download: "下载",
  deleted: "已删除，保留了较新的备份",
  form: {
    title: "备份设置",
    save: "保存",
    cancel: "取消",
    enabled: "每天备份",
    time: "时间",
    timeHint: "以控制台所在计算机的时钟为准。",
    keep: "保留份数",
    keepHint: "较早的定时备份会被删除。通过“立即备份”创建的备份不会被删除。",
    keepError: "必须是 1 到 365 之间的数字",
    place: "备份存放位置",
    places: { directory: "目录", s3: "S3 兼容存储" },
    endpoint: "存储地址",
    region: "区域",
    bucket: "存储桶",
    bucketInHost: "将存储桶名称放在域名中（虚拟主机风格；阿里云 OSS、腾讯云 COS 和华为云 OBS 必须勾选）",
    folder: "文件夹（可选）",
    accessKey: "访问密钥 ID",
    secretKey: "秘密访问密钥",
    directory: "目录",
    directoryHint:
      "控制台所在计算机上的目录。建议选择从另一台计算机挂载的文件系统中的子目录，这样本机损坏时备份仍然可用。不要直接选择挂载点：未挂载时它仍然存在，备份会写满本机磁盘。",
    passphrase: "密码短语",
    passphraseHint: "用于加密备份。请另行妥善保管：没有它就无法还原备份。",
    twice: "再次输入密码短语",
    notTheSame: "两次输入的密码短语不一致。",
    encrypt: "加密备份",
    unchanged: "不变",
  },
};

const backupPhrases: Record<keyof typeof enPhrases, string> = {
  "attention.backup-failed": "控制台最近一次备份失败。",
  "attention.backup-overdue": "控制台未按计划进行备份。",
  "attention.backup-unencrypted": "控制台的备份未加密。任何人拿到备份文件，都能控制本控制台及其服务器。",
  "field.backup.store-address": "必须是类似 `https://s3.example.com` 的地址",
  "field.backup.store-in-clear": "备份存放在对象存储中时必须填写",
  "field.backup.store-needs-name": "存储桶名称放在域名中时，必须使用域名，不能使用 IP 地址",
  "field.backup.bucket": "必须由 3 到 63 个小写字母、数字、点或连字符组成",
  "field.backup.folder": "只能包含字母、数字、点、连字符和下划线，并以斜杠分隔",
  "backup.inside-data": "{directory} 位于控制台的数据目录中，会与其一同丢失。请选择其他目录。",
  "backup.no-bucket": "存储 {endpoint} 中没有存储桶 {bucket}。请创建该存储桶，或选择其他存储桶。",
  "backup.store-refuses": "存储 {endpoint} 拒绝了访问密钥：{reason}。请检查密钥及其写入、读取和删除权限。",
  "backup.store-silent": "存储 {endpoint} 无响应：{reason}",
  "backup.store-failed": "存储 {endpoint} 未接受备份：{reason}",
  "backup.store-differs": "从存储 {endpoint} 读回的内容与上传的不一致。未删除任何旧备份。请检查该存储。",
  "backup.store-redirects": "存储 {endpoint} 将请求重定向到其他地址：{reason}。请输入存储桶所在区域的地址。",
  "backup.needs-bucket-in-host": "存储 {endpoint} 要求将存储桶名称放在域名中。请在备份设置中勾选该选项。",
  "backup.wrong-region": "存储桶 {bucket} 位于区域 {region}。请输入该区域及其地址。",
  "backup.wrong-address": "存储桶 {bucket} 的访问地址是 {address}。请输入该地址（不含存储桶名称）及其区域。",
  "backup.proxy-failed":
    "无法通过代理服务器 {proxy} 访问存储 {endpoint}：{reason}。请检查 `UNDERSTUDY_PROXY` 和 `UNDERSTUDY_NO_PROXY`。",
  "backup.store-not-allowed": "`UNDERSTUDY_BACKUP_HOSTS` 不允许 {host}。",
  "backup.interrupted": "备份期间控制台停止运行，备份未完成。",
  "backup.unreadable-secrets": "无法读取保存的密码短语和密钥。请打开备份设置并重新输入。",
  "backup.failed": "备份失败：{reason}",
  "backup.unknown": "此备份未完成或已被删除。",
  "backup.gone": "文件 {name} 已不在其存放位置。",
  "backup.other-store": "控制台已没有 {endpoint} 的密钥。请直接从该存储下载备份。",
  "backup.not-set-up": "请先选择备份的存放位置。",
  "backup.running": "已有备份正在进行。",
};

const backupPages = { backups: "备份" };

const backupSettings = { backups: "打开备份页面" };

const backupActions = {
  "backup/start": "备份控制台",
  "backup/download": "下载备份",
  "backup/change-plan": "更改备份设置",
};

export const backupWords = {
  screens: { backups },
  phrases: backupPhrases,
  settings: backupSettings,
  pages: backupPages,
  purposes: { backups: "控制台自身数据的备份。" },
  audit: backupActions,
};
