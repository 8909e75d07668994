import type * as en from "@/features/service-protection/words.en";

const serviceProtection: typeof en.serviceProtection = {
  verbs: {
    "protect-service": "保护此服务…",
    "stop-protecting": "停止保护…",
    "release-original": "释放原始数据…",
  },
  title: "保护此服务",
  action: "保护",
  allSteps: "显示全部 {count} 个步骤",
  standby: {
    title: "第二台服务器",
    intro: "{node} 故障时由它接管。它的操作系统必须相同，可以是空白服务器。",
    blocked: "请选择第二台服务器。",
  },
  selection: {
    title: "服务和数据",
    intro: "{node} 上选中的服务将连同数据一起故障转移。",
    blocked: "请选择服务，并确保文件夹有效。",
    services: "服务",
    noServices: "此服务器上只运行着系统或群集的服务。",
    folders: "数据文件夹",
    noFolders: "未找到。",
    sizeUnknown: "大小未知",
    added: "其他数据文件夹",
    addedHint: "每行一个。服务写入其他位置的内容在故障转移后将不可用。",
    badFolder: "无法迁移 {folder}。请输入仅供这些服务使用的文件夹的完整路径，且不含冒号。",
  },
  destination: {
    title: "地址和存储",
    intro: "{node} 自身的地址不会故障转移，因此客户端需要一个新地址。",
    blocked: "请输入 IP 地址，并更正标出的字段。",
    address: "客户端访问地址",
    addressHint: "{subnets} 中的空闲地址。",
    noAddress: "该服务不需要地址",
    disk: "数据的存储方式",
    new: { best: "服务器支持的最佳方式", disk: "新的复制磁盘", folder: "同步文件夹，不使用磁盘" },
    best: "优先使用新的复制磁盘，否则使用同步文件夹。计划中会说明所用方式，以及崩溃时可能丢失的内容。",
    folder: "适用于普通文件，不适用于数据库。节点崩溃会丢失最后的更改，通常为几秒钟。",
    sshPort: "节点的 SSH 端口",
    name: "应用程序名称",
    ownSize: "自行指定磁盘大小",
    size: "磁盘大小（MiB）",
    sizeError: "请输入 {min} 到 {max} 之间的数字。",
    replicated: "复制磁盘。处于同步模式且受保护时，节点崩溃不会丢失服务已落盘的数据。",
    shared: "共享磁盘。可承受节点故障，但不能承受存储故障。",
  },
  plan: {
    title: "计划",
    intro: "{node} 上的服务尚未做任何更改。",
    blocked: "必须先通过所有检查。",
    checking: "正在检查服务器。文件较多时需要几分钟。",
    clearText: "不加密复制。此网络上的任何人都能读取这些数据。",
    again: "重新检查",
    pause:
      "预计中断：重启一次{start, plural, =0 {} other {（上次启动用时 # 秒）}}，另加最多 {copy} 秒用于复制最后的更改。",
    slowCopy:
      "复制最后的更改可能需要约 {seconds} 秒。如果超过您允许的时限，向导会在完整复制之后撤销全部操作。",
    allow: "允许 {seconds} 秒",
    preparation: "准备 {node}：{count} 项更改",
    wayBack: "中断之前可以随时取消。原始数据会保留在 {node} 上，直到您将其释放。",
  },
  lastCopy: {
    label: "复制最后更改的时限（秒）",
    hint: "只有增量试复制在此时限内完成，才会停止服务。",
    error: "请输入 1 到 {max} 之间的数字。",
  },
  stop: {
    title: "停止保护 {group}",
    action: "停止保护",
    text: "最新数据将复制回一个节点。服务将在该节点上由自身的单元重新启动，不再故障转移。",
    address: "{addresses} 将被删除。之后客户端必须使用 {node} 的地址。",
    node: "运行于",
    origin: "{node}（原节点）",
    copiesStay:
      "每个节点的 {directory} 中都会保留一份副本，直到您手动删除。其他节点上的软件包和配置也会保留。",
    stays: "群集磁盘上的副本会保留到您删除该磁盘为止。其他节点上的软件包和配置也会保留。",
  },
  original: {
    keptOn: "{node} 上仍保留着启用保护之前的数据。",
    title: "释放 {node} 上的原始数据",
    action: "删除",
    text: "此操作将删除服务启用保护之前的数据，且无法撤销。这可能是最后一份副本：请先确认服务正在运行且数据完整。",
    none: "该节点未报告任何原始数据。",
  },
};

const phrases: Record<keyof typeof en.phrases, string> = {
  "attention.protection-unfinished": "{group} 的保护未完成。其服务不会故障转移，且可能已停止。",
  "attention.protection-missing": "无法确认 {node} 已准备好使用群集的数据运行 {group}。请更新或重启其代理。",
  "cancelled.service-runs": "{user} 取消了该操作。服务照常运行。",
  "commands.none-service-data": "pcs 和 crm 无法迁移或删除服务的数据。",
  "field.data-folder.not-movable": "该文件夹由系统或群集使用，或者路径过长、含有冒号。",
  "protection.address-taken": "{address} 已被其他计算机使用。请选择空闲地址。",
  "protection.changed-meanwhile":
    "最后一次复制期间有其他程序写入了 {folder}。服务照常运行。请结束该程序后重试。",
  "protection.dependant": "{unit} 依赖这些服务，会随之停止。请一并保护，或先将其停止。",
  "protection.container-anonymous-volume":
    "{service} 在 {about} 中有文件，但该卷是匿名卷，下次重启即会丢失。请先将文件复制到命名卷。",
  "protection.container-folder-left": "{service} 挂载了 {folder}，因此不能将其排除。",
  "protection.container-command-unknown":
    "{service} 不是用普通的 `podman run` 创建的，备用节点无法重建。请用该命令重新创建。",
  "protection.container-hidden":
    "{service} 运行的是无根容器，或其单元未写明容器名称。请以 root 身份运行并命名各容器，然后保护容器本身。",
  "protection.container-id-in-unit":
    "{about} 中含有 {service} 的 ID，而该 ID 在备用节点上不同。请让单元创建容器，或只使用容器名称。",
  "protection.container-layer":
    "{service} 在卷之外的 {folder} 中写入了文件，这些文件不会随之故障转移。如果容器由单元创建，重启会删除这些文件。如需保留，请先移入卷中。",
  "protection.container-network":
    "无法复制 {service} 的网络 {about}。请使用主机网络、默认网络，或 Docker、Podman 4 及以上版本的桥接网络。",
  "protection.container-option": "{service} 对 `{about}` 的用法使其依赖于本服务器。请去掉该用法后重新创建。",
  "protection.container-other-unit":
    "{about} 会绕过群集启动 {service}。请停止并禁用该单元，再手动或用 Compose 启动容器。",
  "protection.container-pod": "{service} 属于 `pod` 或 `swarm`，无法复制到备用节点。请将其作为独立容器运行。",
  "protection.container-random-port":
    "{service} 发布了随机端口，故障转移后端口会改变。请用固定端口重新创建。",
  "protection.container-removes-itself":
    "{service} 是用 `--rm` 启动的，停止后即被删除。请去掉该选项后重新创建。",
  "protection.container-two-starters":
    "{service} 由 {about} 运行，但其重启策略也可能在没有数据时启动它。请去掉重启策略。",
  "protection.container-volume":
    "{service} 的卷 {about} 使用了专门的驱动或设备，无法移动。请使用普通卷或绑定挂载。",
  "protection.backup-guarded":
    "{node} 上的 {job} 会备份此服务的数据。今后它只在 {node} 是所有者时运行，否则这些文件夹是空的。这些文件夹将成为挂载点，请去掉 `--one-file-system` 之类的选项。",
  "attention.backup-not-running": "{node} 不是 {group} 的所有者，因此其上 {jobs} 中的备份没有运行。",
  "protection.cron-not-movable":
    "{file} 中的任务刚被修改，或者没有自己的执行时间。请在 /etc/cron.d 中为其写一行带时间的任务后重试。",
  "protection.data-elsewhere": "最新数据位于 {node} 的本地磁盘上。请选择该节点。",
  "protection.data-in-shared-folder":
    "{service} 的 {path} 与其他程序的文件放在一起。请先将其移到单独的文件夹。",
  "protection.data-uncertain": "{service} 可能还有未找到的数据。请核对文件夹列表。",
  "protection.database-left": "{folder} 中存有 {service} 的数据库，不能排除。",
  "protection.disk-not-free": "{disk} 不是独占一个组的群集磁盘。请为此服务创建一块磁盘。",
  "protection.disk-offline": "没有节点提供 {group} 的数据。请先使其联机。",
  "protection.folder-in-use":
    "{program}（{node} 上的进程 {pid}）正在使用 {folder}，其写入将会丢失。请结束该进程或离开该文件夹后重试。",
  "protection.folder-left": "{folder} 已被排除，故障转移后将不可用。",
  "protection.mount-point":
    "{node} 上的 {mountPoint} 是独立的文件系统，无法移开保留。请选择其中的文件夹，或将数据移入其子文件夹并让服务改用该路径。",
  "protection.needs-unknown": "无法找全 {service} 的软件包和文件，备用节点将不完整。原因见服务器的服务列表。",
  "protection.network-folder": "{node} 上的 {folder} 位于网络文件系统。请将其排除，并在每个节点上挂载。",
  "protection.link-left":
    "{link} 是指向 {target} 的链接，该目标不会随故障转移迁移。如果其中是数据，请返回并添加其文件夹。",
  "protection.not-surveyed":
    "{folder} 中的文件过多，无法全部检查。所需的空间和时间可能超出计划，其中的链接也可能指向不会随故障转移迁移的数据。",
  "protection.no-room-to-return":
    "{node} 可能缺少将数据复制回来所需的 {neededMib} MiB。“停止保护”需要这些空间；如果服务启动失败，向导也需要这些空间，否则服务将保持停止。",
  "protection.no-inodes": "数据包含 {files} 个文件，但 {place} 只能再容纳 {freeFiles} 个。请扩容磁盘。",
  "protection.too-many-files": "数据包含 {files} 个文件，但同步文件夹最多容纳 {max} 个。请使用群集磁盘。",
  "protection.will-wait-for-stop":
    "最多等待 {unit} {seconds} 秒以完成停止。如果它挂起，其故障转移也会等待这么久。",
  "protection.no-space":
    "数据需要 {neededMib} MiB，但 {place} 只有 {freeMib} MiB 可用。请腾出空间或扩容磁盘。",
  "protection.node-silent":
    "{node} 没有响应，而它可能存有最新数据。请启动该节点。如已损毁，请更换其服务器或将其逐出；使用看门狗隔离的双节点群集不能逐出节点。",
  "protection.none": "{group} 中没有通过“保护此服务”添加的服务。",
  "protection.not-a-folder": "{node} 上的 {folder} 不是文件夹，或其路径含有符号链接。请输入实际路径。",
  "protection.not-current-here": "此副本不是服务的当前数据，因此未被使用。",
  "protection.not-protectable": "{service} 属于系统或群集，或者没有 Pacemaker 可运行的单元。",
  "protection.not-reached": "无法连接。请检查所有者节点的防火墙",
  "protection.not-running": "{service} 未在 {node} 上运行。请先启动它。",
  "protection.not-started": "{unit} 未能在群集的副本上持续运行，已回到其原有文件夹。原因见其日志。",
  "protection.nothing-kept": "{node} 未报告该原始数据。",
  "protection.original-needed": "群集当前未运行 {group}，可能仍需要其原始数据。",
  "protection.other-resource": "{resource} 可能在使用该服务的文件夹。请先将其删除或移到其他组。",
  "protection.own-address":
    "{service} 仅在 {address} 上监听端口 {port}，而备用节点没有该地址。请让它监听所有地址。",
  "protection.pause-too-long":
    "复制最后的更改需要 {seconds} 秒，超过了允许的 {limit} 秒。服务照常运行。请放宽时限，或在业务低峰期重试。",
  "protection.service-left": "{service} 与所选服务协同工作，但不会随之故障转移。",
  "protection.shared-data": "{service} 也在 {folder} 中存放数据。请将它与这些服务一起保护。",
  "protection.stop-first":
    "请先对 {group} 执行“停止保护”，使其服务带着数据继续运行。如果要终止该服务，请先使其脱机。",
  "protection.unit-in-data":
    "单元文件 {file} 位于数据文件夹中，备用节点无法读取。请将其移到 `/etc/systemd/system`。",
  "protection.will-add-address": "添加地址 {address}。",
  "protection.will-copy": "在服务运行期间将 {folder} 复制到磁盘 {group}。其路径保持不变。",
  "protection.will-hand-over": "重启以下单元并交由群集管理：{units}。",
  "protection.will-move-cron": "仅在所有者节点上运行 {file} 中属于该服务的任务。",
  "protection.analysis-failed": "这些服务器还不能组成群集，原因见未通过的检查。服务照常运行。",
  "protection.disk-in-file":
    "基于文件的磁盘处理小块同步写入的速度约为一半。DRBD 的开发商 LINBIT 不建议这样做，因为内存耗尽时可能挂起。使用空闲磁盘或有剩余空间的卷组可避免这两点。",
  "protection.disk-too-small": "这些数据至少需要 {neededMib} MiB 的磁盘。",
  "protection.needs-disk": "复制磁盘要求恰好两个节点且位于同一网络。也可以创建共享磁盘，然后在此处选择它。",
  "protection.needs-fencing": "没有隔离，数据就无法安全地故障转移。请启用看门狗隔离或添加隔离设备。",
  "protection.no-drbd":
    "{node} 的内核没有 DRBD 模块，无法复制磁盘。要使用磁盘，需安装带有该模块的内核或软件包。",
  "protection.no-room-for-disk":
    "磁盘需要 {sizeMib} MiB，但 {node} 只能提供 {freeMib} MiB。请腾出空间或扩容服务器的磁盘。",
  "protection.no-shared-network":
    "两台服务器没有共同的 IPv4 子网，地址无法在它们之间移动。请先使用“新建群集”。",
  "protection.pair-stays":
    "由于有节点没有响应或该服务的数据仍在，群集 {cluster} 予以保留。请重新运行向导，或销毁该群集。",
  "protection.not-back": "{node} 尚未恢复",
  "protection.ports-closed":
    "{node} 的防火墙阻止了 {ports}，而控制台只能修改 firewalld 和 ufw。请对其他服务器放行这些端口。",
  "protection.same-name": "两台服务器都叫 {node}。请更改备用服务器的主机名。",
  "protection.server-silent": "{node} 的代理没有响应。请启动它，或选择其他服务器。",
  "protection.size-unknown": "{folder} 的大小未知。请返回并输入磁盘大小。",
  "protection.watchdog-limits":
    "服务器与对端和 {witness} 都失去联系时会自行重启。切勿暂停其中的虚拟机：其看门狗也会随之暂停。",
  "protection.will-make-disk":
    "创建 {sizeMib} MiB 的复制磁盘 {group}。此后节点崩溃不会丢失服务已落盘的数据。",
  "protection.clear-text": "所有数据都将以明文形式通过客户端所在的网络 {network}。",
  "protection.will-encrypt": "使用 IPsec 加密其复制流量，因为客户端也使用网络 {network}",
  "protection.will-make-pair":
    "用 {node} 和 {standby} 创建群集 {cluster}，启用看门狗隔离，并以 {witness} 作为见证。",
  "protection.will-open": "在 {node} 的防火墙中仅对其他服务器开放 {ports}。",
  "protection.will-use-file": "{node} 上的磁盘副本存放在 {folder} 下的文件中。",
  "protection.will-use-volume": "{node} 上的磁盘副本存放在卷组 {group} 的新逻辑卷中。",
  "cancelled.standby-copy": "{user} 已停止等待。群集已在运行该服务，并会继续向备用节点复制。",
  "field.store.not-on-disk": "同步文件夹不使用群集磁盘。",
  "protection.copy-incomplete":
    "群集已在运行 {group}，但备用节点仍缺少文件，故障转移会丢失这些文件。原因见“存储”页面。",
  "protection.database-needs-disk": "{path} 中有数据库，同步文件夹会使其损坏。它需要复制磁盘或共享磁盘。",
  "protection.folder-instead": "这些服务器只能使用同步文件夹，其保护能力弱于磁盘。",
  "protection.folder-may-lose":
    "{folder}：节点崩溃后会缺少上一轮同步之后的更改，通常为几秒钟。持续写入的文件和扩展属性不会被复制。",
  "protection.hard-link": "{path} 等硬链接在备用节点上会变成各自独立的文件。",
  "protection.has-acl": "{path} 带有 ACL，同步文件夹不会复制它。请改用所有者和组权限，或选择磁盘。",
  "protection.move-may-lag":
    "计划内移动会为最后一轮同步等待 10 秒。若耗时更长，服务会在最后的文件到达之前启动。",
  "protection.no-first-copy":
    "备用节点未能获得 {group} 的完整副本。服务照常运行。请检查所有节点的 SSH 和可用空间。",
  "protection.no-ssh":
    "同步文件夹要求 {node} 上有带 Ed25519 主机密钥（FIPS 模式下为 ECDSA）的 SSH 服务。请安装 `openssh-server`。",
  "protection.not-owner": "该服务的组未在此节点上运行。请使其联机后重试。",
  "protection.replicate-database":
    "{path} 中有数据库，需要磁盘或数据库自身的复制。请在群集中使用“新建复制数据库”，并让其他服务连接其地址，然后在不勾选数据库的情况下保护这些服务。",
  "protection.set-id": "备用节点上不会有 {path} 等文件的 set-ID 位。",
  "protection.special-file":
    "{path} 是套接字、管道或设备，同步文件夹无法复制。请让服务将其放在 `/run` 中，或选择磁盘。",
  "protection.unfetched":
    "其他节点上可能还有 {group} 的较新文件。请等“存储”页面显示一轮同步完成后，再使用“停止保护”。",
  "protection.will-copy-files": "在服务运行期间将 {folder} 复制到 {group} 的同步文件夹。其路径保持不变。",
  "protection.will-synchronise":
    "在所有节点的 {directory} 中创建同步文件夹。各节点将获得只能访问该文件夹的 root SSH 密钥。",
  "step.await-copies": "等待备用节点收到最后的更改",
  "step.await-fetched": "等待所有者节点取得所有节点的文件",
  "step.await-first-copy": "将文件夹复制到备用节点",
  "section.new-pair": "新群集",
  "section.service": "服务",
  "section.standby": "备用服务器",
  "step.wait-for-servers": "等待服务器响应",
  "revised.protection-begun": "开始保护 {group}",
  "revised.protection-finished": "{group} 的服务已交由群集管理",
  "revised.protection-ending": "{group} 的服务已移出群集",
  "revised.protection-ended": "已停止保护 {group}",
  "step.allow-units": "允许服务在 {node} 上运行",
  "step.connect-as-client": "作为客户端连接 {address} 的端口 {port}",
  "step.copy-service-data": "在服务运行期间复制数据",
  "step.guard-units": "将 {node} 上的单元与其数据绑定",
  "step.hand-back": "在 {node} 的本地磁盘上运行服务",
  "step.hand-over": "复制最后的更改，并在群集的副本上重启",
  "step.plan-protection": "检查服务和所有节点",
  "step.release-original": "删除原始数据",
  "step.service-paused": "服务中断了 {seconds} 秒",
};

const operations: typeof en.operations = {
  "service/protect": "保护服务",
  "service/protect-on-new-pair": "在新的双机群集上保护服务",
  "service/stop-protecting": "停止保护",
  "service/release-original": "释放原始数据",
};

export const protectionWords = {
  screens: { serviceProtection },
  phrases,
  operations,
  remedies: { "stop-protecting": serviceProtection.verbs["stop-protecting"] },
} as const;
