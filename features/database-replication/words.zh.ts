import type * as en from "@/features/database-replication/words.en";

/** Chinese texts about replicated databases. */
const databases: typeof en.databases = {
  verbs: {
    "new-database": "新建复制数据库…",
    "switch-database": "数据库主备切换…",
    "database-mode": "更改复制模式…",
    "promote-database": "强制提升为主库…",
    "add-standby": "添加备库…",
    "copy-database": "重建备库…",
    "release-database-log": "释放保留的日志…",
    "delete-database": "移除数据库复制…",
    "repair-database": "修复数据库…",
  },
  state: {
    protected: "已保护",
    alone: "未受保护",
    "no-primary": "无主库",
    offline: "脱机",
    unknown: "未知",
  },
  meaning: {
    protected: "故障转移不会丢失数据。",
    limited: "故障转移最多丢失 {seconds} 秒的写入。",
    alone: "没有可以接管的备库。如果主库此时故障，数据库将停止服务，直到主库恢复。",
    "no-primary": "无法确认运行中的节点拥有全部数据。请启动缺失的节点，或接受数据丢失并强制提升。",
    offline: "数据库未在任何节点上运行。",
    unknown: "正在切换角色，或有节点尚未上报或尚未检查设置。",
    weakened: "备库可以接管，但可能丢失数据或导致客户端出错。",
  },
  role: {
    primary: "主库",
    ready: "备库，可以接管",
    standby: "备库，未确认已同步",
    rejoining: "正在重新加入",
    silent: "无上报",
  },
  connect: {
    postgresql: "原有账户和密码仍然有效。每个节点的 pg_hba.conf 都须允许该客户端。",
    mariadb: "原有账户和密码仍然有效。账户须允许从该客户端主机登录。",
  },
  panel: {
    title: "{name}：{engine}，{mode}",
    node: "节点",
    unsuitable: "{node} 的状态已改变。请稍候，或选择其他节点。",
    role: "角色",
    data: "数据",
    lag: "复制延迟",
    postgresqlTerms: "主库会保留预写日志（WAL），直到备库收到为止。每提升一次主库，时间线加一。",
    mariadbTerms: "GTID 位置表示节点已有的最后一个事务。",
    postgresqlLog: "复制槽保留的 WAL",
    mariadbLog: "主库上的二进制日志",
    postgresqlTimeline: "时间线",
    mariadbTimeline: "GTID 位置",
    at: "测量时间",
    behind: "{lag}，{size}",
  },
  notes: {
    rewound: "{node} 曾与主库分叉，已回退（{at}）。",
    copied: "{node} 已从主库重新全量复制（{at}）。",
    kept: "{node} 原有的数据保存在 {folder}，不再需要时请删除。",
    keptLog:
      "{node} 回退时丢弃了尚未到达备库的 WAL。只有会话未等待备库时，其中才含有已确认的提交。它保存在 {folder}，在下次回退之前可以查看。",
    postgresqlConflicts: "{node} 上因复制冲突而取消的查询：{count} 个。请在主库上运行长查询。",
    mariadbConflicts: "冲突导致 {node} 上的复制停止，备库将被重建。",
    error: "{node} 无法重新加入，正在重试：{error}",
    server: "{node}：版本 {version}，端口 {port}，目录 {folder}",
    copying: "{node} 已复制 {done}，共约 {total}。",
    copyReason: "{node} 需要全量复制的原因：{reason}",
  },
  mode: {
    title: "更改复制模式",
    action: "更改模式",
    label: "复制模式",
    synchronous: "同步",
    asynchronous: "异步",
    synchronousHint: "故障转移不会丢失已提交的事务。每次提交都要等待备库确认。",
    asynchronousHint: "提交更快。故障转移最多丢失 {seconds} 秒的写入。复制刚中断时进行移动，也可能如此。",
  },
  create: {
    open: "打开 {name}",
    unchecked: "目前无法检查所有节点。配置过程会在更改之前检查这些节点。",
    title: "新建复制数据库",
    action: "配置复制",
    text: "每个节点各保存一份数据，无需共享磁盘。所有节点都需要相同版本的数据库。配置期间数据库会重启。",
    name: "应用程序名称",
    engine: "数据库类型",
    source: "初始主库",
    sourceHint: "该节点的数据将复制到其他节点。",
    setAside: "另存其他节点上已有的数据库。其目录只会重命名，不会删除。",
    install: "在尚无数据库的节点上安装 {engine} 并创建空数据库。",
    network: "复制网络",
    address: "虚拟 IP",
    readAddress: "只读虚拟 IP（可选）",
    instance: "实例",
    chooseInstance: "请选择实例",
    instanceText: "{name}，端口 {port}，{folder}",
    listens: "数据库将监听各节点的所有地址。复制使用 TLS 加密。",
    admitClients:
      "允许所有有密码的用户从虚拟 IP 所在子网连接所有数据库。否则只应用 pg_hba.conf 中已有的规则。",
  },
  switch: {
    title: "数据库主备切换",
    action: "切换",
    text: "主库发送完最后的事务后转为备库。客户端需要重新连接。",
    none: "没有已同步的备库。",
  },
  promote: {
    text: "数据库没有主库。所选节点将提升为主库，其他节点会另存原有数据，再从该节点重新复制。",
  },
  add: {
    title: "添加备库",
    action: "添加备库",
    text: "该节点在后台从主库全量复制，完成后即可接管。主库不会中断服务。",
    effects:
      "如果 {node} 尚未安装 {engine}，将自动安装。{node} 上已有的数据库会被停止并另存：其目录只会重命名，不会删除。",
    none: "所有节点都已有副本。请先向群集添加节点。",
    twoCopies: "MariaDB 已有两个副本。请先逐出或替换其中一个节点。",
    noPrimary: "需要主库正在运行。",
  },
  copy: {
    title: "重建备库",
    action: "开始复制",
    text: "备库将另存现有数据，再从主库全量复制。复制完成前无法接管。",
    none: "需要主库和备库都在运行。",
  },
  repair: {
    title: "修复数据库",
    action: "修复",
    text: "冲突的配置行会被注释掉，原文件保留在同一目录。各节点设置不同时，备库采用主库的设置。",
    effects: "主库不会中断。备库可能重启或重新全量复制，期间无法接管。",
    byHand: "以下问题需要在节点上手动处理：",
    none: "没有控制台可以修复的问题。",
  },
  log: {
    title: "释放保留的日志",
    action: "释放日志",
    text: "PostgreSQL 会删除离线备库的复制槽，并在下一个检查点释放 WAL；MariaDB 会删除旧的二进制日志。离线备库恢复后可能需要全量复制，该过程会自动开始。",
  },
};

const databasePhrases: typeof en.databasePhrases = {
  "revised.database-created": "创建了复制数据库 {name}",
  "revised.database-deleted": "删除了复制数据库 {name}",
  "commands.none-standby": "pcs 和 crm 没有对应的命令：该节点需要复制的设置和密码。",
  "cancelled.database-copy":
    "{user} 已取消复制。{subject} 在没有该备库的情况下继续运行。可通过“添加备库”重新复制。",
  "step.inspect-database": "检查 {node} 上的 {engine}",
  "step.prepare-database": "在 {node} 上配置复制",
  "step.copy-database": "将数据库复制到 {node}",
  "step.wait-database": "等待 {database} 就绪",
  "step.database-force": "允许提升 {node}",
  "step.database-copy": "在 {node} 上开始全量复制",
  "step.database-release-log": "释放 {node} 上的日志",
  "step.database-release": "移除 {node} 上的复制配置",
  "step.install-database": "在 {node} 上安装 {engine}",
  "step.database-erase": "清除 {node} 上的数据库",
  "step.database-keep": "保留 {database} 的数据",
  "step.database-pause": "使 {database} 的提交不再等待维护中的备库",
  "finding.database-copied": "{node} 已同步，可以接管。",
  "finding.database-copying": "{node} 正在后台继续复制，可在“存储”页面查看状态。",
  "finding.database-paused": "现在可以停止或重启维护中的备库。维护结束前，它无法接管 {database}。",
  "finding.database-still-waits":
    "{database} 的提交仍在等待备库，备库停止会导致提交挂起。请保持备库运行，或结束维护并更新代理。",
  "finding.database-newest": "{node} 拥有最新数据。",
  "finding.database-newest-unknown": "无法确定哪个节点拥有最新数据。删除任何副本前请先比较。",
  "evidence.database-lsn": "WAL 位置 {lsn}，时间线 {timeline}",
  "evidence.database-gtid": "GTID 位置 {gtid}",
  "evidence.database-succeeded": "停止时是主库，但此后 {nodes} 可能已接管",
  "reason.database-alone": "{database} 没有可以接管的备库。",
  "reason.database-unconfirmed": "缺少上报，无法确认 {database} 有已同步的备库。",
  "reason.database-no-copy": "{node} 没有 {database} 的副本。",
  "reason.database-behind": "{node} 缺少 {database} 的最新数据。",
  "attention.database-no-primary":
    "无法确认哪个节点拥有全部数据，因此 {database} 没有主库。请选择要保留的副本。",
  "attention.database-awaits-newest": "{database} 没有主库，正在等待拥有最新数据的 {node}。请启动 {node}。",
  "attention.database-awaits": "{database} 没有主库。请启动可能拥有最新数据的 {nodes}。",
  "attention.database-unconfirmed":
    "{database} 没有主库。{node} 拥有最新数据，但其他节点尚未确认。请启动其他节点，或提升 {node}。",
  "attention.database-paused": "维护期间备库无法接管。",
  "attention.database-waits": "提交正在等待，直到 {node} 响应或被隔离。",
  "attention.database-copying": "{node} 正在追赶主库。",
  "attention.database-rejoin-failed": "{node} 无法重新加入：{error}",
  "attention.database-log-large": "{database} 的主库为备库保留了 {held} MB 日志，剩余空间 {free} MB。",
  "replication.left-over": "{node} 上的 {engine} 仍在以先前的复制配置运行。请先移除该复制。",
  "replication.not-installed":
    "{node} 上未安装 {engine} 或版本过旧。请安装软件包 {package}（{version} 及以上）。",
  "replication.missing": "{node} 上未安装 {engine}。请让向导安装，或自行安装 {version} 及以上版本。",
  "replication.not-initialised":
    "{node} 上的 {engine} 在 {detail} 中没有数据库。如果数据在某个磁盘上，请先挂载该磁盘；否则请让向导创建空数据库。",
  "replication.not-mounted":
    "{detail} 列在 {node} 的 `/etc/fstab` 中但尚未挂载，因此未在其中创建数据库。请先挂载。",
  "replication.empty-source":
    "{source} 上没有数据库，而 {node} 上有。请选择 {node} 作为初始主库，或挂载 {source} 的数据。",
  "replication.unit-options":
    "{node} 上的服务 {detail} 向 {engine} 传递了启动选项，而群集启动时不会使用这些选项。请将它们移到 `postgresql.conf`。",
  "replication.not-offered":
    "{node} 的软件源不提供 {engine} {version}。请添加提供该版本的软件源，或自行安装。",
  "replication.layouts-differ":
    "{node} 使用 {layout} 的数据库软件包，而 {source} 使用 {wanted} 的软件包。请在所有节点上使用相同的系统，并从同一软件源安装数据库。",
  "replication.collations-differ":
    "{node} 使用 {library} 排序文本，而 {source} 使用 {wanted}。故障转移后索引可能返回错误结果。请在所有节点上使用相同的系统版本。",
  "step.database-initialise": "在 {node} 上创建空数据库",
  "cancelled.database-installed": "{user} 取消了 {subject} 的配置。已安装的软件包和空数据库仍保留在节点上。",
  "replication.starts-at-boot":
    "{node} 上的 {engine} 已设为开机启动，但它只能由群集启动。请取消 {detail} 的开机自启。",
  "replication.port-taken":
    "{node} 上的端口 {detail} 已被其他程序占用。请停止该程序，或在所有节点上更改 {engine} 的端口。",
  "replication.no-login":
    "{node} 上的 {engine} 拒绝本地管理员登录。请允许通过套接字免密码登录。错误信息：{detail}",
  "replication.replicates": "{node} 上的 {engine} 已参与其他复制。请先结束该复制并删除其设置。",
  "replication.layout":
    "{node} 上的 {detail} 是挂载点、链接，或位于数据目录之外。请将所有数据放在一个普通目录中，例如挂载点的子目录。",
  "replication.has-primary": "已有拥有全部数据的节点，因此不会强制提升 {node}。",
  "replication.unusable": "{node} 上的数据库已停止或不完整，无法提升。",
  "replication.not-standby": "{node} 不是运行中主库的备库，其数据未被更改。",
  "replication.failed": "{node} 上的 {engine} 报错：{detail}",
  "replication.node-away": "此操作需要所有节点在线，但 {node} 未正常运行。",
  "replication.address-taken": "{address} 已被其他机器使用。请选择空闲地址。",
  "replication.not-ready": "{database} 已配置，但 {seconds} 秒后仍未就绪。请在“存储”页面查看其状态。",
  "replication.node-count": "PostgreSQL 复制至少需要两个节点，MariaDB 复制必须是两个节点。",
  "replication.no-fencing": "复制数据库需要隔离，否则两个节点可能同时接受写入。请先配置隔离。",
  "replication.in-cluster": "资源 {resource} 已在此群集中使用 {engine}。请在该实例中创建数据库。",
  "replication.no-address": "{node} 在网络 {network} 中没有地址。",
  "replication.no-network": "这些地址不是群集同一网络中的主机地址：{addresses}。",
  "replication.versions-differ":
    "{node} 的版本是 {version}，而 {source} 是 {wanted}。请在所有节点上安装相同版本。",
  "replication.has-data":
    "{node} 上的数据库已在使用，其中包含 {contents}。请将拥有最新数据的节点选为初始主库，并选择另存其他节点的数据库。",
  "replication.has-newer-data":
    "{node} 上此数据库的副本比 {source} 更新。请将 {node} 选为初始主库，或选择另存其数据库。",
  "replication.not-primary": "{node} 已不是主库。请在故障转移结束后重试。",
  "replication.has-copy": "{node} 已有该 {engine} 的副本。如需替换，请使用“重建备库”。",
  "replication.other-version": "{node} 上的 {engine} 版本与主库不同。请在该节点安装版本 {detail}。",
  "replication.other-settings": "{node} 上 {engine} 的以下设置与主库不一致：{detail}。请先改为一致。",
  "replication.too-small": "{node} 空间不足，副本需要 {detail} MB 可用空间。",
  "replication.two-copies": "{database} 已有两个副本，这是 MariaDB 的上限。请先逐出或替换其中一个节点。",
  "replication.standby-away": "{node} 未正常运行，无法复制。请先启动或恢复该节点。",
  "replication.not-owner": "{node} 不是 {database} 的可能所有者。请先将其加入可能的所有者。",
  "replication.network-gone": "数据库使用的复制网络已不在群集中。请先重新添加该网络。",
  "replication.erase-away": "{node} 无响应，无法清除其副本。请启动或逐出该节点，或选择保留数据。",
  "replication.no-room": "{node} 空间不足：副本需要 {needed} MB，可用 {free} MB。",
  "replication.settings-differ": "{source} 与 {node} 的以下设置不一致：{names}。请先改为一致。",
  "replication.no-database": "{resource} 不是复制数据库。",
  "replication.no-primary": "{database} 没有主库。",
  "replication.has-dependents": "以下对象仍依赖该数据库：{names}。请先移走或删除。",
  "database-hazard.setting": "{node} 上的 {name} 为 {value}，而复制要求 {wanted}。请删除 {file} 处的设置。",
  "database-hazard.running":
    "{node} 上的数据库正以 {name} = {value} 运行，而复制要求 {wanted}。配置文件中没有此设置。如果修复无效，请将数据库脱机后再联机。",
  "database-hazard.managed": "{name} 只能由群集设置。请删除 {node} 上 {file} 处的设置。",
  "database-hazard.override":
    "{node} 上的部分提交不等待备库：{name} 为 {value}。请在该节点执行：`{file} RESET {name}`",
  "database-hazard.old-sessions":
    "{node} 上在 `synchronous_commit` 关闭期间建立的会话仍沿用该设置（共 {value} 个）。请让客户端重新连接。修复会终止这些会话。",
  "database-hazard.old-agent": "{node} 上的代理版本过旧，无法检查数据库设置。故障转移不受影响。请更新代理。",
  "database-hazard.include": "{node} 上的 {file} 未包含 {name}，复制设置不会生效。请包含该目录。",
  "database-hazard.moved": "{node} 上的 {name} 为 {value}（{file}），但群集使用 {wanted}。请移回原位置。",
  "database-hazard.invalid": "{node} 上的数据库将无法再次启动。请修正配置：{value}",
  "database-hazard.differs": "{name} 在 {node} 上为 {value}，在主库上为 {wanted}。请使其一致。",
  "database-hazard.file-differs": "{node} 上的 {name} 与主库不同，故障转移后客户端可能无法连接。请使其一致。",
  "database-hazard.no-locale": "{node} 缺少数据所需的区域设置 {name}。请在该节点生成。",
  "database-hazard.no-collation":
    "主库使用 {name} 对文本排序，而 {node} 上的版本不同，索引在该节点上可能返回错误结果。请安装相同版本的操作系统。",
  "database-hazard.writers":
    "{name} 等账户（共 {value} 个）可以通过只读地址写入备库。请修复数据库，或在 {node} 上撤销其 `READ_ONLY ADMIN` 权限。",
  "database-hazard.no-extension": "{node} 缺少主库使用的扩展 {name}。请在该节点安装。",
  "database-hazard.no-library": "{node} 缺少主库使用的库 {name}。请在该节点安装。",
  "database-hazard.no-folder": "{node} 缺少表空间目录 {name}。请在该节点为 `postgres` 用户创建。",
  "database-hazard.no-connection": "无法连接 {node} 上的数据库 {name}：{value}",
  "database-hazard.not-listening": "{node} 上的数据库未监听客户端使用的虚拟 IP 和端口。",
  "database-hazard.replay-paused": "{node} 上的日志回放已暂停，其数据不再更新。",
  "database-hazard.backlog":
    "{node} 尚未应用最近 {value} 秒的写入，故障转移会更慢。请检查该节点上是否有备份或长查询。",
  "database-hazard.gaps": "复制过滤曾经生效，{node} 可能缺少数据。移除过滤后需要重新全量复制。",
  "database-hazard.other-standby":
    "群集外的副本正在确认 {node} 的提交。请在该副本上关闭 `rpl_semi_sync_slave_enabled`。",
  "database-hazard.tables":
    "崩溃可能导致非崩溃安全的表丢失数据，例如 {name}（共 {value} 个）。请转换为 `LOGGED` 表或 `InnoDB` 表。",
  "database-hazard.went-back": "{node} 是最后的主库，但缺少 {name} 上已有的数据。其数据目录可能被还原过。",
  "database-hazard.other-database": "{node} 与 {name} 的系统标识符不同，其中一个数据目录已被替换。",
  "database-hazard.unchecked": "无法检查 {node} 上的数据库：{value}",
  "database-hazard.unsurveyed": "正在检查 {node} 上的数据库内容。",
  "database-hazard.starts-at-boot": "{node} 上的服务 {name} 已设为开机启动，但数据库只能由群集启动。",
  "database-hazard.unencrypted": "{node} 未启用 TLS，来自该节点的复制未加密。",
  "database-hazard.exposed":
    "数据库在 {node} 的所有地址上均可访问，因为 nftables 无法关闭不需要的地址：{value}",
  "database-hazard.tls-pending": "{node} 上的 TLS 将在数据库重启后生效，例如主备切换时。",
  "database-hazard.backup-tool": "{node} 缺少 `mariadb-backup` 软件包，全量复制只能使用较慢的逻辑导出。",
  "database-hazard.events":
    "主库 {node} 上有事件被复制禁用，例如 {name}（共 {value} 个）。请用 `ALTER EVENT` 逐个启用或禁用。",
  "database-hazard.slots": "{node} 上的逻辑复制槽在故障转移后不会保留，例如 {name}（共 {value} 个）。",
  "database-hazard.unlogged":
    "复制数据库每次启动或主备切换都会清空 `UNLOGGED` 表，例如 {name}（共 {value} 个）。请在 {node} 上用 `ALTER TABLE … SET LOGGED` 逐个转换。",
  "database-hazard.not-reloaded":
    "{node} 上的提交可能挂起或不等待备库：{file} 处的错误使 PostgreSQL 无法应用 {name}。请立即修正该行。",
  "database-hazard.archive":
    "{node} 上的 WAL 归档失败或停滞，`pg_wal` 持续增长（{value} 个文件待归档）。请检查 `archive_command` 和 PostgreSQL 日志。",
  "database-hazard.idle-slots":
    "备库 {node} 上有不活动的复制槽，会保留 WAL 并可能阻碍 `VACUUM`，例如 {name}（共 {value} 个）。请在该节点用 `pg_drop_replication_slot` 删除不再使用的槽。",
  "database-hazard.wal-link":
    "{node} 上的 `pg_wal` 是指向 {value} 的链接。下次全量复制会把 WAL 放回数据目录，请在那里预留空间。",
  "step.database-source": "确认要复制的数据库",
  "step.database-repair": "修复 {node} 上的设置",
  "step.database-withdraw": "丢弃 {node} 上未完成的副本",
  "step.database-connect": "从 {node} 连接 {address}",
  "finding.database-repaired": "设置已生效。",
  "finding.database-found": "版本 {version}，端口 {port}，目录 {folder}。数据库：{contents}",
  "finding.database-answers": "端口 {port} 可以连接。",
  "finding.database-no-answer": "无法从 {node} 连接端口 {port}。请确认防火墙允许客户端访问。",
  "attention.database-weakened": "{database} 未受保护：故障转移可能丢失数据或导致客户端出错。",
  "attention.database-hazard": "{database} 的复制需要处理。",
  "replication.several-instances": "{node} 上有多个 {engine} 实例：{detail}。请选择要复制的实例。",
  "replication.no-instance": "{node} 上没有 {engine} 实例 {detail}。请在该节点创建，或选择其他实例。",
  "replication.lacks": "{node} 缺少主库使用的内容：{detail}。请先在该节点安装或创建。",
  "replication.not-running": "{node} 上的 {engine} 已停止或正在重新加入。请在其运行后重试。",
  "replication.copy-fails": "向 {node} 复制失败：{error}。主库继续提供服务，该节点会继续重试。",
  "replication.copy-idle": "{node} 未在复制。该节点在线且数据库有主库后，复制会自动开始。",
};

const databaseOperationTypes: typeof en.databaseOperationTypes = {
  "database/create": "配置数据库复制",
  "database/add-standby": "添加备库",
  "database/delete": "移除数据库复制",
  "database/promote": "强制提升为主库",
  "database/repair": "修复数据库",
  "database/copy": "重建备库",
  "database/release-log": "释放保留的日志",
};

const databaseRemedies = {
  "promote-database": databases.verbs["promote-database"],
  "add-standby": databases.verbs["add-standby"],
  "repair-database": databases.verbs["repair-database"],
  "copy-database": databases.verbs["copy-database"],
  "release-database-log": databases.verbs["release-database-log"],
};

export const databaseWords = {
  screens: { databases },
  phrases: databasePhrases,
  operations: databaseOperationTypes,
  remedies: databaseRemedies,
};
