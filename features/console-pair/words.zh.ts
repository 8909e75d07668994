import type * as en from "@/features/console-pair/words.en";

const consolePair: typeof en.consolePair = {
  verbs: { "move-console": "将控制台迁移到此群集…" },
  title: "将控制台迁移到 {name}",
  action: "迁移控制台",
  about: "迁移到群集后，控制台可以像其他服务一样连同全部数据进行故障转移。",
  first: {
    install: "在每个节点上安装控制台的软件包。",
    disk: "准备一块共享磁盘，或新建一块挂载到 {directory} 的复制磁盘。",
    application: "新建应用程序“Understudy 控制台”，然后再次打开此对话框。",
  },
  effect: {
    data: "本控制台的数据将替换组 {group} 中控制台的数据。复制期间无法进行任何更改，服务不受影响。",
    address: "之后所有服务器将连接到 {address}，本控制台随即停止。",
    settings: "身份提供方、TLS 证书等设置不会被复制，请事先在每个节点上配置。",
    trust: "此后，拥有其中任一节点 root 权限的人都能控制本控制台的所有服务器。",
  },
  gains: {
    control: "以下管理员和令牌可以在节点上以 root 身份运行程序，因此将能控制本控制台及其所有服务器：{names}",
    stop: "以下操作员和令牌将能停止控制台：{names}",
    review: "如果不希望如此，请先在“查看 ▸ 设置 ▸ 用户”中更改其角色或吊销令牌。",
    nobody: "目前只有所有者能管理或操作此群集。以后添加的任何管理员都将能控制本控制台。",
  },
  open: "打开 {url}",
};

const consolePairPhrases: Record<keyof typeof en.consolePairPhrases, string> = {
  "step.check-console": "检查 {node} 上控制台的软件包和设置",
  "step.announce-console": "将新地址通知所有服务器",
  "step.send-console": "将数据复制到群集磁盘",
  "step.restore-console": "校验并恢复数据",
  "step.start-console": "在 {url} 启动控制台，并停止本控制台",
  "console-pair.no-group": "此群集中没有运行控制台的组。请先新建应用程序“Understudy 控制台”。",
  "console-pair.already-there": "本控制台已在组 {group} 中运行。",
  "console-pair.not-online": "组 {group} 未联机。请先将其联机。",
  "console-pair.left-behind":
    "{servers} 上的代理未连接或版本过旧，迁移后将找不到控制台。请启动或更新代理，或移除这些服务器的记录。",
  "console-pair.busy": "另一项操作正在进行。请在其结束后再迁移控制台。",
  "console-pair.moving": "控制台正在迁移到群集。请稍后在新地址重试。",
  "console-pair.other-version": "此节点需要 {version} 版本的 `understudy` 软件包。请先安装。",
  "console-pair.other-place": "数据将不会保存在群集磁盘上。请从此节点的 {file} 中删除 {setting}。",
  "console-pair.other-address":
    "代理将拒绝控制台的证书。请在此节点的 {file} 中将 {address} 加入 `UNDERSTUDY_ADDRESS`。",
  "console-pair.other-ports": "控制台在 {node} 和 {other} 上的端口不一致。请在每个节点上设置相同的端口。",
  "console-pair.unreachable":
    "此服务器无法访问 {host} 的 {port} 端口，迁移后将与控制台失联。请检查路由和防火墙。",
  "console-pair.no-disk": "{directory} 上没有挂载磁盘，故障转移后数据将会丢失。请为该组添加磁盘。",
};

const consolePairOperationTypes = { "cluster/move-console": "迁移控制台" };

export const consolePairWords = {
  screens: { consolePair },
  phrases: consolePairPhrases,
  operations: consolePairOperationTypes,
};
