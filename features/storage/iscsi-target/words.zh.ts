import type * as en from "@/features/storage/iscsi-target/words.en";

/** Chinese texts about iSCSI targets. */
const iscsiTarget: typeof en.iscsiTarget = {
  verbs: {
    "new-iscsi-target": "新建 iSCSI 目标…",
  },
  title: "iSCSI 目标 {target}",
  portal: "门户：{address}，端口 3260",
  chap: "CHAP 用户：{user}",
  noChap: "未启用 CHAP",
  sessionsUnknown: "没有节点报告此目标的会话。",
  loggedIn: "{initiator}：已从 {from} 登录到 {node}",
  loggedOut: "{initiator}：未登录",
  create: {
    title: "新建 iSCSI 目标",
    action: "创建目标",
    text: "由群集向其他服务器提供一块磁盘（LUN）。故障转移期间，这些服务器的读写会暂停，随后自动继续。",
    disk: "存放 LUN 的群集磁盘",
    noDisk: "请先创建群集磁盘。",
    size: "LUN 大小（MiB）",
    range: "请输入 {min} 到 {max} 之间的整数。",
    target: "目标名称",
    address: "目标使用的空闲虚拟 IP",
  },
  access: {
    title: "{resource} 的访问控制",
    action: "更改访问控制",
    text: "目标将重启。不再列出或未配置新密钥的发起程序将无法继续访问磁盘。",
    initiators: "允许的发起程序",
    initiatorsHint: "多个名称用空格分隔。普通文件系统不能由两台服务器同时挂载。",
    notNames: "最多输入 {max} 个名称，例如 iqn.2026-01.com.acme:web1。",
    user: "CHAP 用户",
    password: "CHAP 密钥",
    userHint: "不启用 CHAP 时，任何冒用上述名称的服务器都能登录。",
    keepHint: "用户和密钥留空则保持不变。",
    passwordHint: "Windows 要求 12 到 16 个字符。",
    notWord: "请使用 ASCII 字母、数字和标点，不能包含空格。",
  },
};

const targetPhrases: typeof en.targetPhrases = {
  "revised.target-created": "创建了 iSCSI 目标 {target}",
  "revised.target-access": "更改了 {resource} 的访问控制",
  "step.check-target": "检查 {node} 能否作为 iSCSI 目标",
  "step.make-lun": "分配 LUN",
  "target.no-module":
    "此服务器的内核（{kernel}）不含 iSCSI 目标（LIO）。未做任何更改。请安装发行版的标准内核。",
  "target.port-taken":
    "此服务器上的 3260 端口已被其他 iSCSI 目标占用。未做任何更改。请将其停止，或绑定到它自己的地址。",
  "target.lun-exists":
    "{file} 中已有一个 {size} MiB 的 LUN。未做任何更改。输入相同大小可重新提供该 LUN，或另选目标名称。",
  "target.no-room": "磁盘仅剩 {free} MiB 可用空间。未做任何更改。",
  "target.name-used": "此群集已有目标 {target}。未做任何更改。",
  "target.in-use":
    "以下发起程序已登录 {resource}：{initiators}。此时更改 LUN 会损坏其文件系统。请先在这些服务器上卸载并注销。",
  "target.sessions-unknown":
    "无法确定是否有发起程序在使用 {resource}。此时更改 LUN 会损坏其文件系统。请先在这些服务器上卸载并注销，再使 {resource} 脱机。",
  "target.unknown": "{resource} 不是由控制台创建的 iSCSI 目标。未做任何更改。",
};

const targetOperationTypes: typeof en.targetOperationTypes = {
  "iscsi-target/create": "创建 iSCSI 目标",
  "iscsi-target/set-access": "更改 iSCSI 目标的访问控制",
};

export const targetWords = {
  screens: { iscsiTarget },
  phrases: targetPhrases,
  operations: targetOperationTypes,
};
