import type * as en from "@/features/service-discovery/words.en";

/** Chinese texts about the services of a server. */
const discovery: typeof en.discovery = {
  title: "运行中的服务",
  searching: "正在发现服务，不会更改服务器上的任何内容。",
  found: "检查于",
  refresh: "刷新",
  none: "此服务器上没有正在运行的应用。已停止的服务不会列出，请先启动服务再刷新。",
  notInPast: "服务列表没有历史记录。请返回当前时间查看。",
  system: "系统服务（{count}）",
  systemNote: "不检查系统服务的文件和数据。",
  byCluster: "由群集运行",
  toCheck: "{count} 项待确认",
  noneFound: "未发现",
  sizeUnknown: "大小未知",
  sharedWith: "{services} 也在使用",
  except: "不含 {paths}",
  limits: "请核对数据目录：既未写在配置中、也未被进程打开的目录可能会遗漏。",
  facts: {
    data: "数据",
    ports: "端口",
    talksTo: "依赖的服务",
    jobs: "定时任务",
    startedBy: "启动来源",
    compose: "Compose 项目",
    images: "镜像",
    users: "用户",
    program: "程序",
    configuration: "配置",
    certificate: "证书",
    unit: "单元文件",
    emptyFolders: "其他目录",
    packages: "软件包",
  },
  gaps: {
    "data-in-shared-folder":
      "服务会写入 {about}，但该位置与其他程序共用，因此未列为数据。请将数据移到专用目录。",
    "data-in-container": "服务写入了容器内的 {about}。这些文件会随容器一起丢失，请将数据放到卷上。",
    "folder-not-searched": "未完整扫描 {about}：该目录过大、位于网络存储上或不属于此服务。其中可能还有数据。",
    "path-with-variable": "{about} 中的路径含有变量。请确认相应目录已列出。",
    "runs-as-root": "服务以 root 身份运行，可写入任意位置。请确认其数据目录已全部列出。",
    "sites-unknown": "本机没有 Web 服务器向它转发请求，因此其站点和数据未知。",
    "periodic-script": "脚本 {about} 可能与此服务有关。如需列为定时任务，请改由 /etc/cron.d 或定时器运行。",
    "packages-unknown": "软件包管理器无响应，因此缺少软件包和部分程序。请刷新重试。",
    "list-incomplete": "部分条目缺失：数量过多、扫描超时，或有文件无法找到或名称无效。",
    "engine-silent": "{about} 无响应，因此未列出其容器。请检查后刷新。",
    "outside-units": "端口 {about} 不属于这些服务。如需列出其程序，请通过系统单元运行它。",
  },
};

const phrases: Record<keyof typeof en.phrases, string> = {
  "discovery.units-unreadable": "systemd 未返回单元列表，因此服务未知。请检查服务器负载后重试。",
  "data.left":
    "{folder} 中的数据不会随之故障转移。请将其移到群集磁盘，或同步该文件夹。对于受保护的服务，请先停止保护，再重新保护。",
  "data.left-in-container":
    "容器 {name} 在其卷之外的 {folder} 写入了文件，这些文件不会随之故障转移。请在该位置为它添加卷；如果这些文件无关紧要，请改用 `tmpfs`。",
  "data.running":
    "{program} 当前以 {name} = {value} 运行，崩溃时可能丢失已确认的写入。请将其设为 {wanted}，并同时修改配置文件。",
  "data.override": "{program} 的部分提交在落盘前即被确认：{name} 为 {value}。请运行：`{file} RESET {name}`",
  "data.tables":
    "{program} 崩溃时，非崩溃安全的表可能丢失数据，例如 {name}（共 {value} 个）。请将其转换为 `InnoDB`。",
  "data.unlogged":
    "{program} 崩溃时会清空无日志表，例如 {name}（共 {value} 个）。请用 `ALTER TABLE … SET LOGGED` 逐个转换。",
  "data.unchecked": "{program} 未返回其设置，因此无法确定崩溃时是否会丢失写入。此检查需要本地登录：{reason}",
};

export const discoveryWords = { screens: { discovery }, phrases };
