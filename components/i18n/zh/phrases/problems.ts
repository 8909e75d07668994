import type { problems as english } from "@/protocol/phrases/problems";

export const problems: Record<keyof typeof english, string> = {
  "adopt.no-cluster": "{node} 上没有群集。未做任何更改。请改用此服务器新建群集。",
  "adopt.not-one-cluster":
    "{one} 与 {other} 不属于同一群集：它们的 `corosync.conf` 或密钥不同。未做任何更改。请分别接管各群集，或更正过时的文件。",
  "adopt.not-running": "群集在 {nodes} 上均已停止，因此无法读取其资源。未做任何更改。请先启动群集。",
  "adopt.address-unknown":
    "群集配置中 {node} 的地址为 {address}，但该服务器没有网卡使用此地址。未做任何更改。请更正服务器或 `corosync.conf` 中的地址。",
  "adopt.node-not-joined":
    "{node} 是此群集的节点，但其服务器尚未加入控制台。未做任何更改，群集继续运行。请先加入 {node}。",
  "corosync-conf.malformed":
    "无法读取此 `corosync.conf`：第 {line} 行第 {column} 列应为节的开头、节的结尾或“键: 值”，且各占一行。",
  "internal.unexpected": "发生了意外错误。未再进行其他更改。详情请查看日志。",
  "input.invalid": "请求中含有无效的值。未做任何更改。详细信息中有说明。",
  "input.incomplete": "请求未完整送达。未做任何更改。",
  "input.too-complex":
    "请求超出限制：单个列表 {entries} 项、共 {values} 个值或 {depth} 层嵌套。未做任何更改。",
  "input.too-large": "请求超过 {max} 字节，或未注明长度。未做任何更改。",
  "endpoint.unknown": "控制台没有此地址。",
  "origin.refused": "此请求来自其他网站。未做任何更改。请使用控制台自己的页面。",
  "sign-in.needed": "您尚未登录，或会话已过期。请登录后重试。",
  "access.refused":
    "此操作需要整个控制台的{role, select, viewer {查看者} operator {操作员} administrator {管理员} other {所有者}}角色。未做任何更改。控制台的所有者可以授予您该角色。",
  "access.refused-cluster":
    "此操作需要此群集的{role, select, viewer {查看者} operator {操作员} administrator {管理员} other {所有者}}角色。未做任何更改。控制台的所有者可以授予您该角色。",
  "reason.needed": "此操作需要填写原因，原因会被记录。未做任何更改。请填写原因后重试。",
  "approval.own": "此操作由您或您的程序请求，须由另一人决定。未执行任何操作。您可以撤回请求。",
  "approval.not-yours": "此操作由他人请求，您不能撤回。您可以拒绝它。",
  "approval.not-waiting": "此请求已不再等待批准：已被批准、拒绝或撤回，或已过期。请刷新查看结果。",
  "approval.asker-may-not":
    "请求此操作的 {user} 已无权执行：帐户已被禁用、令牌已被吊销，或角色已更改。未执行任何操作。请拒绝该请求，或由您自己请求。",
  "approval.nobody-else":
    "此操作须由拥有相同角色的第二人批准，但没有这样的人可以登录。未执行任何操作。所有者可以在“查看 ▸ 设置 ▸ 用户”中授予他人此角色。紧急情况下，root 可以在节点上直接使用群集自身的命令。",
  "approval.not-released":
    "此群集上的危险操作须经第二人批准，而放弃管理群集会取消这一保护。未做任何更改。请先关闭第二人批准，这也须由第二人批准。",
  "approval.no-secrets":
    "此操作须等待第二人批准，而等待期间不会保存密码。未做任何更改。请先单独更改密码（无需批准），然后重新请求此操作。",
  "emergency.own": "此操作由您或您的程序请求，须由另一人标为已知悉。",
  "emergency.running": "此操作仍在执行。请在其结束后再标为已知悉。",
  "emergency.not-open": "此操作不是紧急操作，或已有人标为已知悉。",
  "emergency.started": "{user} 未经批准对 {subject} 执行了紧急操作。原因：{reason}",
  "emergency.to-acknowledge": "须由另一人在控制台中标为已知悉。",
  "approval.expired": "没有人及时批准，因此未执行。如果仍然需要，请重新请求。",
  "approval.refused": "{user} 拒绝了此操作，因此未执行。",
  "approval.withdrawn": "{user} 撤回了此请求，因此未执行。",
  "approval.not-understood": "此请求等待批准期间控制台已更新，无法再执行它。未执行任何操作。请重新请求。",
  "confirmation.needed": "此操作需要您的密码。未做任何更改。请输入密码后重试。",
  "confirmation.needed-at-provider":
    "您在此处没有密码，此操作需要您在身份提供方重新验证身份。未做任何更改。请在那里登录后重试。",
  "provider.off": "未配置身份提供方。请用密码登录。",
  "provider.begin-again": "登录失败：登录是在其他浏览器中开始的、用时过长，或已被使用。请重新开始。",
  "provider.declined": "登录失败：身份提供方拒绝了登录，或您在那里取消了。请重试，或用密码登录。",
  "provider.unreachable": "登录失败：身份提供方没有应答。请稍后重试，或用密码登录。",
  "provider.proxy-failed": "登录失败：控制台无法通过代理服务器访问身份提供方。原因见控制台日志。",
  "provider.clock": "登录失败：按控制台的当前时间，身份提供方的应答无效。请联系管理员核对两者的时钟。",
  "provider.wrong-answer":
    "登录失败：控制台无法验证身份提供方的应答。请重试。如果仍然失败，请联系管理员核对两者的设置。",
  "provider.not-fresh":
    "此操作需要您重新验证身份，但身份提供方没有要求您这样做。未做任何更改。请在那里退出登录后重试。",
  "provider.not-linked":
    "您在身份提供方的帐户未关联到此控制台的有效用户。请打开您的邀请，或用密码登录后在“帐户”中关联。",
  "provider.linked-already":
    "身份提供方的该帐户已关联到某个用户，或您已关联到另一个帐户。未做任何更改。请先取消该关联。",
  "provider.other-account": "您在身份提供方以另一人的身份登录。未做任何更改。请在那里退出登录后重试。",
  "provider.link-unknown": "该用户未关联身份提供方的任何帐户。该关联可能已被取消。",
  "provider.only-way": "您在此处没有密码，取消后将无法登录。未做任何更改。请先向所有者索取设置密码的链接。",
  "password.weak": "密码强度不足。请使用至少 {least} 个字符，且不能是常见密码或其变体。未做任何更改。",
  "password.wrong": "这不是您的密码。未做任何更改。",
  "person.unknown": "该用户不存在。",
  "person.last-owner":
    "这是最后一位能登录的所有者，而只有所有者能授予角色。未做任何更改。请先让其他人成为所有者。",
  "person.name-taken": "{name} 已是用户或已被邀请。未做任何更改。请换一个名称，或撤回该邀请。",
  "person.disabled": "该用户已被禁用，即使有密码也无法登录。请先启用该用户。",
  "session.unknown": "此会话不存在。它可能已经结束。",
  "sign-in.code-used": "此验证码已被使用。请输入应用显示的下一个验证码。",
  "sign-in.token-not-valid":
    "此令牌无效：已过期、已被吊销，或从不存在。未做任何更改。请在控制台中创建新的令牌。",
  "access.in-person": "令牌不能用于此操作，须由用户本人登录后执行。未做任何更改。",
  "access.token-not-dangerous":
    "此操作属于危险操作，而该令牌不允许危险操作。未做任何更改。请在控制台中操作，或创建允许危险操作的令牌。",
  "api-token.name-taken": "已有名为 {name} 的令牌。未创建任何内容。请换一个名称，或先吊销现有的令牌。",
  "api-token.too-many": "每个用户最多可有 {count} 个有效令牌。未创建任何内容。请先吊销一个。",
  "api-token.unknown": "此令牌不存在。它可能已被吊销。",
  "invitation.unknown": "此邀请不存在。它可能已被使用或撤回。",
  "invitation.not-valid": "此链接无效：已被使用、已撤回，或已过期。请向控制台的所有者索取新链接。",
  "operation.id-taken": "已有另一个操作使用此标识。未做任何更改。请使用新的标识重新提交。",
  "sign-in.too-many": "来自此地址的失败登录次数过多。请等待 {seconds} 秒后重试。",
  "history.too-much": "符合条件的记录超过 {most} 条，未导出任何内容。请选择更短的时间或更少的类别。",
  "audit.not-stored":
    "控制台无法写入审计记录，因此不接受更改。群集继续运行。请检查其数据库的可用空间和日志。",
  "database.full":
    "存放控制台数据的磁盘已满，因此无法保存更改。群集继续运行。请在控制台所在的计算机上释放磁盘空间。",
  "database.down": "控制台的数据库没有应答，因此现在无法执行此操作。各群集不受影响。请稍后重试。",
  "join-token.unknown": "此加入令牌不存在。它可能已被撤回。",
  "join.token-unknown": "此加入命令无效：控制台中没有此命令，或它已被撤回。请从控制台复制新的命令。",
  "join.token-used": "此加入命令已被 {hostname} 使用，不能再加入其他服务器。请从控制台复制新的命令。",
  "join.other-cluster":
    "此加入命令只用于一个群集的服务器，而 {hostname} 属于另一个群集 {cluster}。请从控制台复制用于该群集或任意群集的命令。",
  "join.token-expired": "此加入命令已过期。请从控制台复制新的命令。",
  "join.token-malformed": "令牌不完整。请从控制台重新复制完整的命令。",
  "join.too-many":
    "此控制台已有 {limit} 台服务器，达到上限。请移除不再使用的服务器，或将此服务器加入另一个控制台。",
  "join.name-taken":
    "服务器 {hostname} 已经加入，且其代理已连接。如需重新加入，请先停止该代理。如果此服务器是第一台的副本，请为它生成自己的机器标识：删除 `/etc/machine-id` 和 `/var/lib/dbus/machine-id`，再运行 `systemd-machine-id-setup`。",
  "join.request-invalid": "无法签署证书请求，且此加入命令已不能再用。请从控制台复制新的命令。",
  "join.already-joined":
    "此服务器已加入控制台 {console}。未做任何更改。若要重新加入，请在加入命令的 `sh` 之前加上 UNDERSTUDY_AGAIN=1 再运行。",
  "join.address": "{address} 不是控制台的地址（形如 10.0.0.1:3443）。请从控制台重新复制加入命令。",
  "join.refused": "控制台拒绝了此服务器，但未说明原因。请查看控制台的日志。",
  "join.impostor":
    "{console} 处的服务器不是创建此令牌的控制台。令牌的机密未发送，也未做任何更改。请检查地址，并确认连接没有被人拦截。",
  "join.clock":
    "按此服务器的时间（{now}），{console} 的证书不在有效期内。请校准此服务器的时钟；如果该时间正确，请校准控制台的时钟。然后重新运行加入命令。令牌的机密未发送。",
  "join.unreachable":
    "{console} 处没有控制台应答。未做任何更改。请检查控制台是否正在运行，以及此服务器能否连通它，然后重新运行加入命令。",
  "server.joined-for-other":
    "{server} 加入时使用的命令仅用于群集 {cluster}。若要用于其他群集，请先停止其代理，再在该服务器上运行可用于任意群集的新加入命令，并在 `sh` 前加上 `UNDERSTUDY_AGAIN=1`。",
  "server.unknown": "控制台中没有此服务器。它可能已被移除。",
  "server.in-cluster": "此服务器是群集 {cluster} 的节点。移除它之前，请先将其逐出，或销毁该群集。",
  "server.renamed": "选为 {node} 的服务器现在的名称是 {hostname}。未做任何更改。请用它现在的名称重新开始。",
  "agent.not-understood":
    "{server} 上的代理已连接，但其协议版本与此控制台不兼容。在解决之前，只能更新代理。该服务器的页面说明两者中哪个较旧。",
  "agent.not-connected":
    "{server} 上的代理未连接，因此现在无法管理此服务器。请检查该服务器是否正在运行，以及能否连通控制台。",
  "agent.not-built":
    "此控制台没有代理软件包。如果设置了 `UNDERSTUDY_AGENT_FOLDER`，请检查该文件夹；否则请重新安装控制台。",
  "agent.lost": "执行期间与该服务器代理的连接中断，因此结果未知。重试之前，请先检查群集的状态。",
  "agent.node-not-built":
    "此控制台没有适用于 {architecture} 服务器的 Node。如果与控制台架构相同，请在控制台上安装软件包 `understudy-node-downloads`，或在其源码目录中运行 `npm run package:node` 后重启控制台。",
  "agent.format-not-built":
    "此控制台在构建时未生成代理的 {format} 软件包。请在构建控制台的机器上安装打包工具（RPM 需要 `rpmbuild`），然后重新构建并启动控制台。",
  "agent.no-rollback":
    "{file} 不存在或与已安装的代理不符，无法回滚，因此没有开始更新。请先停止代理，再运行“加入服务器”中的命令，并在 `sh` 之前加上 `UNDERSTUDY_AGAIN=1`。",
  "agent.cannot-update":
    "{server} 上的代理版本过旧，无法从控制台更新。未做任何更改。请手动安装一次新代理：先停止代理，再运行“加入服务器”中的命令，并在 `sh` 之前加上 `UNDERSTUDY_AGAIN=1`。",
  "agent.updating": "此代理的另一次更新仍在进行。未启动任何操作。请两分钟后重试。",
  "agent.package-unreachable": "无法从控制台获取代理的软件包：{said}。未做任何更改。",
  "agent.package-differs": "下载的代理软件包与预期不符。未做任何更改。控制台的软件包可能刚被替换：请重试。",
  "agent.update-cluster-busy":
    "群集正在启动、停止或移动资源，因此未更新 {server} 上的代理。未做任何更改。请在群集空闲后重试。",
  "agent.update-not-installed":
    "无法在 {server} 上安装新代理。之前的代理已恢复并正常工作。详细信息中有包管理器的输出。",
  "agent.update-ends":
    "{server} 上的新代理启动后反复失败。之前的代理已恢复并正常工作。请在该服务器上查看 `journalctl -u understudy-agent`。",
  "agent.update-unheard":
    "{server} 上的新代理已启动，但控制台在一分钟内没有收到它的报告。之前的代理已恢复并正常工作。请检查更新期间控制台是否未运行，然后重试。",
  "agent.update-not-begun": "{server} 上的代理更新未启动。请重试。",
  "agent.busy": "代理的任务过多。未启动任何操作。请稍后重试。",
  "agent.identity-damaged":
    "代理的身份文件已损坏，因此代理无法连接到控制台。请在该服务器上运行新的加入命令，并在 `sh` 前加上 `UNDERSTUDY_AGAIN=1`。",
  "task.timeout":
    "该服务器的代理在 {seconds} 秒内没有完成 {task}，可能仍在执行。重试之前，请先检查群集的状态。",
  "task.result-over-limit":
    "代理对 {task} 的应答中，{place} 超过上限 {limit}。任务已结束，但结果未知。重试前请检查群集状态。",
  "task.malformed-result": "控制台无法解析代理对 {task} 的应答。代理的版本可能不同：请更新代理。",
  "task.cancelled": "此任务在完成之前已被取消。",
  "operation.ended": "此操作已经结束，无法取消。其结果显示了已完成的内容。",
  "operation.not-cancellable": "此操作无法安全取消，将继续进行。其页面显示了原因。",
  "job.busy": "该服务器仍在运行作业 {job}，请在其结束后重试。要查看该作业，请运行：{command}",
  "job.killed": "作业进程已被终止 {count} 次。要查看原因，请在该服务器上运行：{command}",
  "job.unknown": "服务器上没有此作业的记录，因此未继续执行。重试之前，请先检查群集的状态。",
  "task.deadline": "任务未在规定时间内完成。",
  "command.missing": "此服务器上没有安装程序 {program}。",
  "command.failed": "{program} 执行失败。详细信息中有命令及其输出。",
  "command.timeout": "{program} 未在规定时间内完成，已被中止。服务器可能过载，或者它所查询的服务可能已挂起。",
  "probe.cannot-bind":
    "无法使用 {address} 的 UDP 端口 {port}（{reason}），因此无法测试连接。该端口可能已被其他程序占用。",
  "xml.malformed": "此服务器上的某个程序返回了无效的 XML。其版本可能过旧或过新。",
  "xml.not-well-formed": "这不是格式正确的 XML。请检查第 {line} 行第 {column} 列；详细信息中说明了错误。",
  "xml.forbidden-character": "{element} 中 {name} 的值含有 XML 不允许的字符 {character}。请将其删除。",
  "adopt.not-a-cib": "此 XML 不是 CIB：其根元素是 {element}，而不是 cib。",
  "adopt.one-configuration": "此 CIB 不完整：其中必须恰好有一个配置部分。",
  "compile.native-part-malformed":
    "一个原生部分无法写入 CIB：它必须恰好是一个格式正确的元素。详细信息中显示了其内容。",
  "compile.not-a-definition": "这不是有效的定义：{place} 有误。详细信息中说明了原因。",
  "page.unknown": "上一页的最后一项已不在列表中。请从头重新读取列表。",
  "operation.unknown": "此操作不存在。",
  "operation.busy":
    "{subject} 正在进行另一项更改（请求者：{user}）。请等待其完成，或在允许时将其取消，然后重试。",
  "operation.interrupted": "此操作进行期间控制台停止运行，因此结果未知。请检查群集的状态，必要时重新执行。",
  "definition.changed": "群集的配置在此期间已被更改，因此您的更改未保存。请查看新配置，然后重新更改。",
  "network.unknown": "此群集中没有网络 {network}。它可能已被移除或改名。",
  "network.transport":
    "此群集的 Corosync 使用传输方式 {transport}，不支持在群集运行时更改网络。未做任何更改。请先停止群集，并将传输方式改为 knet（需要 Corosync 3）。",
  "witness.not-answering":
    "已在此服务器上启动见证服务，但 {seconds} 秒内没有应答。请在该服务器上查看 `journalctl -u corosync-qnetd`。",
  "witness.no-vote":
    "此节点在 {seconds} 秒内未得到见证的投票。请检查它能否连通见证的 TCP 5403 端口，并在此服务器上查看 `journalctl -u corosync-qdevice`。",
  "witness.still-connected":
    "{seconds} 秒后 {cluster} 仍连接到此见证，因此见证服务继续运行。请在当时未连接的节点上停止 `corosync-qdevice`。",
  "witness.made-elsewhere":
    "{cluster} 的仲裁设备由其他工具设置。未做任何更改。若要在此管理，请先用那些工具移除它，在群集页面上采纳该更改，然后添加见证。",
  "witness.agents-missing":
    "{servers} 上的代理未连接。设置见证时，所有节点和见证都必须已连接。未做任何更改。请先使这些代理恢复连接。",
  "witness.not-restorable":
    "`corosync.conf` 中缺少见证，只有所有节点和见证都正常运行时才能还原。未做任何更改。如果某个节点已无法恢复，请将其逐出；如果见证已无法恢复，请选择“采纳”。",
  "witness.needed":
    "{cluster} 只有 {there} 个节点正常运行。没有见证时，它们的票数达不到仲裁要求，所有服务都会停止。未做任何更改。请先使更多节点恢复联机。",
  "server.is-witness": "此服务器是群集 {cluster} 的见证。移除它之前，请选择其他见证或不使用见证。",
  "key.differs":
    "{node} 没有新密钥，因此所有节点已恢复使用旧密钥。请检查该节点上是否有其他程序写入 `/etc/corosync/authkey`。",
  "key.not-confirmed":
    "所有节点都已写入新密钥，但 {nodes} 在确认使用新密钥之前失去连接（{failed}）。未恢复旧密钥，否则 {nodes} 将无法重新加入群集。请在其代理恢复连接后确认该节点在线，然后再次更换密钥。",
  "witness.old-name":
    "此节点上的 Corosync 仍使用名称 {inMemory}，见证不会将其视为 {cluster} 的节点。请先在此节点上停止并启动群集服务。",
  "corosync-conf.missing": "此服务器没有 `/etc/corosync/corosync.conf`。",
  "network.agents-missing":
    "{nodes} 上的代理未连接，因此无法更新其 `corosync.conf`。它们恢复后将找不到其他节点。未做任何更改。请先使这些代理恢复连接，或逐出这些节点。",
  "network.conf-differs":
    "{node} 上的 `corosync.conf` 已被其他工具更改，更改网络会将其覆盖。未做任何更改。请先在群集页面上还原配置。",
  "network.nodes-apart":
    "{one} 与 {other} 会短暂失去所有连接，因为目前没有保持不变的网络连通它们。未做任何更改。请先修复它们之间的某个网络，或在移除此网络之前添加另一个网络。",
  "network.not-put-back":
    "网络更改失败（{failed}），且未能在所有节点上回滚：{back} 请查看网络页面，并比较各节点上的 `/etc/corosync/corosync.conf`。",
  "conf.other-members":
    "`corosync.conf` 已被改为包含节点 {theirs}，而不是 {ours}。此更改无法采纳。请还原配置，并通过控制台添加或逐出节点。",
  "conf.nodes-differ":
    "{one} 与 {other} 上的 `corosync.conf` 不同，因此无法采纳更改。未做任何更改。请还原配置，或先使两个文件一致。",
  "conf.addresses-in-use":
    "{node} 上的 Corosync 正在以地址 {address} 使用链路 {link}，无法更改使用中链路的地址，因此不能还原配置。未再进行其他更改。请先采纳这些更改，再设置该网络的地址。",
  "corosync.reload-refused":
    "Corosync 拒绝了新配置，仍使用旧配置。请在此服务器上查看 `journalctl -u corosync`。",
  "simulation.incomplete":
    "调度程序的模拟未得出结果，因此无法显示影响。请在节点上运行 `crm_simulate --live-check` 查看错误。",
  "corosync-conf.would-not-start":
    "此更改会使 Corosync 无法再次启动：{reason}。未写入任何内容。请在所有节点上更正 `corosync.conf` 的 `quorum` 部分，采纳该更改后重试。",
  "corosync-conf.not-as-decided":
    "Corosync 对更改后的 `corosync.conf` 的解读与已保存的配置不符（{difference}）。未写入任何内容。请在所有节点的 `corosync.conf` 中进行此更改，然后采纳该更改。",
  "corosync-conf.refused": "此服务器上的 Corosync 拒绝了该配置，因此未写入。",
  "link.not-connected":
    "{seconds} 秒后此节点仍无法连通 {links}。请检查网线和地址，以及节点之间的 UDP 5405 及其后的端口是否开放。",
  "link.not-taken":
    "此服务器上的 Corosync 已重新加载配置，但其链路是 {has}，而不是 {wanted}。请在该服务器上查看 `journalctl -u corosync`。",
  "timing.not-taken":
    "{seconds} 秒后此服务器上的 Corosync 仍未与所有节点一起采用新的检测时间（{seen}）。请在该服务器上查看 `journalctl -u corosync`。",
  "engine.restart-refused":
    "此更改会在资源继续运行时重启 Corosync，但类型为 {type} 的资源离不开 Corosync。未做任何更改。请选择网络使用方式相同的检测时间，或先在所有节点上停止群集服务。",
  "engine.left-in-maintenance":
    "部分节点未恢复（{failed}），因此整个群集保持在维护中。现在不要结束维护，也不要还原配置：否则其他节点会再次启动缺失节点上仍在运行的资源。请先启动缺失节点的群集服务，然后在群集页面上还原配置；维护会随之结束。",
  "definition.invalid": "配置有错误。未做任何更改。请更正所列的字段。",
  "console.unreachable": "控制台没有响应，可能未收到此请求。群集不受影响，仍在运行。请确认当前状态后重试。",
  "cluster.unknown": "控制台中没有此群集。它可能已被销毁。",
  "cluster.name-taken": "已有名为 {cluster} 的群集。请选择其他名称。",
  "cluster.unreachable":
    "群集 {cluster} 没有已连接的代理，因此现在无法管理该群集。请检查其服务器是否正在运行，以及能否连通控制台。",
  "cluster.no-quorum":
    "群集 {cluster} 中可连通的节点没有仲裁，群集不会执行此操作。未做任何更改。请先使缺失的节点恢复联机。",
  "cluster.not-known":
    "群集 {cluster} 没有节点及时报告状态，因此无法确定群集是否有仲裁。请检查节点上的 Pacemaker 为何没有应答，然后重试。",
  "cluster.not-reported":
    "群集已启动，但 {seconds} 秒内没有代理报告 {node} 为正常，因此控制台无法显示其状态。请查看代理的日志。",
  "cluster.exists":
    "有一台服务器上已有另一个群集的配置，继续会毁掉那个群集。未做任何更改。请先销毁那个群集，或选择其他服务器。",
  "cluster.not-being-created": "{cluster} 已创建完成，没有可继续或撤销的内容。若要移除该群集，请将其销毁。",
  "cluster.not-removed":
    "未能从 {nodes} 删除 {cluster} 的配置。请检查这些服务器是否正在运行且代理已连接，然后重试。",
  "cluster.wrong-name": "新配置属于另一个群集，而不是 {cluster}。未做任何更改。",
  "cluster.not-encrypted": "{cluster} 的节点未加密心跳，因此没有可更换的密钥。未做任何更改。",
  "cluster.no-authkey": "此服务器没有群集密钥（/etc/corosync/authkey），控制台也未发送密钥。未做任何更改。",
  "cluster.not-answering":
    "已启动 Corosync 和 Pacemaker，但 {seconds} 秒后 Pacemaker 仍没有应答。请在此服务器上查看 `journalctl -u corosync -u pacemaker`。",
  "cluster.not-online":
    "{seconds} 秒后群集仍不完整或没有仲裁。缺少的节点：{nodes}。请检查其上的 Corosync 是否正在运行，以及各网络是否允许所有服务器之间的 UDP 通信。",
  "name.not-confirmed": "您键入的名称不是 {name}。未做任何更改。请准确键入名称。",
  "name.taken": "{name} 已是 {cluster} 中另一个组、资源或隔离设备的名称。请选择其他名称。",
  "address.in-use":
    "{node} 收到 {address} 的应答，说明该地址已被占用。未做任何更改。请释放该地址或选择其他地址。",
  "replace.still-there":
    "{node} 上的代理已连接：它的服务器仍在运行。未做任何更改。如要改用另一台服务器，请先关闭这一台。",
  "replace.other-name":
    "所选服务器的主机名是 {hostname}，而不是 {node}。未做任何更改。请将服务器的主机名改为节点名，或者逐出该节点，再以服务器自己的名称添加。",
  "replace.other-addresses":
    "所选服务器缺少其他节点用来连接 {node} 的地址：{addresses}。未做任何更改。请先在该服务器上配置这些地址。",
  "replace.not-known-down":
    "{node} 原来的服务器可能仍在群集中运行。未做任何更改。请将其关闭，等节点显示为“停机”后再试。",
  "node.unknown": "群集中没有节点 {node}。它可能在此期间已被逐出。",
  "node.paused": "{node} 已暂停，组不能移到该节点。未做任何更改。请恢复该节点，或选择其他节点。",
  "evict.nobody-else":
    "没有其他已连接且正在运行群集服务的节点，因此无法逐出 {node}。未做任何更改。请先启动另一个节点。",
  "node.last": "{node} 是最后一个节点，或不属于此群集。不能逐出最后一个节点；请改为销毁群集。",
  "node.not-known-down":
    "{node} 上的代理未连接，也没有其他节点能确认 {node} 已停机。它可能仍在运行其组。未做任何更改。请使代理恢复连接，或先关闭该服务器。",
  "node.still-remembered":
    "移除 {seconds} 秒后，Pacemaker 仍列出 {node}。请在其余任一节点上运行：`crm_node --force --remove` {node}",
  "node.still-online": "{node} 在群集中仍然联机，因此无法移除。请先停止其上的群集服务。",
  "node.not-drained":
    "{seconds} 秒后 {node} 仍未达到要求的状态。仍在其上运行：{resources}。Pacemaker 会继续处理，该节点保持排空。",
  "node.drain-blocked":
    "群集将 {resources} 留在 {node} 上，因为之前在该节点上停止或检查它时失败（{reason}）。该节点不接收组，并保持排空。请在该节点上停止该服务，然后清除故障；或恢复该节点。",
  "node.drain-unmanaged":
    "{resources} 留在 {node} 上，因为它处于维护状态，群集不会移动它。该节点不接收组，并保持排空。请结束维护，或恢复该节点。",
  "cluster.drifted":
    "{cluster} 已被其他工具更改（{count} 处不同），您的更改会将其覆盖。未做任何更改。请先在群集页面上采纳这些更改或还原配置。",
  "group.without-members": "{group} 尚无资源，因此群集无法保存此设置。未做任何更改。请先添加资源。",
  "failover-limit.not-moving":
    "{group} 同时在多个节点上运行，不会故障转移，因此不能设置故障转移限制。未做任何更改。",
  "owners.opt-in":
    "在 {cluster} 中，资源只能在位置规则允许的节点上运行（`symmetric-cluster` 已关闭），可能所有者由这些规则决定。未做任何更改。请改为在配置中更改规则。",
  "object.unknown": "没有名为 {name} 的组或资源。未做任何更改。它可能已被删除。",
  "name.in-use": "{cluster} 中已使用名称 {name} 或由它派生的标识。未做任何更改。请选择其他名称。",
  "name.reserved": "{name} 是群集保留的名称。未做任何更改。请选择其他名称。",
  "rename.is-cluster-address": "{name} 不能重命名，因为它是群集自身的地址。未做任何更改。",
  "rename.is-fence-device": "{name} 不能重命名，因为其密码以此名称保存。未做任何更改。",
  "rename.is-bundle": "{name} 不能重命名，因为其容器和地址以它命名。未做任何更改。",
  "rename.is-node": "{name} 不能重命名，因为它同时是群集的节点。未做任何更改。",
  "rename.referred":
    "{element} 以无法安全重命名的方式引用 {name}：在自定义 XML 中、通过 `XPath` 或通过模式。未做任何更改。请先在“查看 ▸ 更多 ▸ 以 XML 编辑配置”中更改 {element}。",
  "change-group.tied": "{resource} 属于同时在多个节点上运行的 {group}，因此不能移到其他组。未做任何更改。",
  "change-group.no-such-place":
    "{before} 不在 {group} 中，因此资源不能排在它之前。未做任何更改。请选择其他位置。",
  "change-group.already": "{resource} 已在该组中。未做任何更改。请选择其他组。",
  "dependency.empty-group": "{group} 尚无资源，因此不能有依赖关系。未做任何更改。请先添加资源。",
  "dependency.circle": "此依赖关系会形成循环：{path}。未做任何更改。请先移除其中一个依赖关系。",
  "dependency.unknown": "{resource} 不依赖于 {on}。未做任何更改。该依赖关系可能已被移除。",
  "dependency.shared":
    "约束 {constraint} 使 {resource} 依赖于 {on}，同时也适用于其他资源，因此不能只为 {resource} 移除。未做任何更改。请在“查看 ▸ 更多 ▸ 以 XML 编辑配置”中更改。",
  "order.members-differ": "顺序必须恰好列出 {group} 的每个成员一次。其成员为：{members}。未做任何更改。",
  "order.contradicts": "{resource} 依赖于 {on}，因此不能在它之前启动。未做任何更改。请先移除该依赖关系。",
  "delete.dependants-differ":
    "删除 {resource} 时会一并删除依赖于它的资源，而这些资源在您确认后已发生变化，现为：{dependants}。未做任何更改。请检查列表后重新确认。",
  "element.malformed": "`<{element}>` 在此部分中无效。它必须是一个带有标识的完整元素。",
  "element.other-id": "此元素的标识是 {id}，而 XML 中写的是 {given}。请保留原标识：其他元素会引用它。",
  "element.id-taken": "标识为 {id} 的元素已存在。未做任何更改。请选择其他标识。",
  "resource.secret-missing":
    "控制台没有 {resource} 的机密参数 {parameter} 的值。未做任何更改。请在创建该资源时输入实际密码。",
  "element.not-carried":
    "{owner} 的参数 {parameter} 含有制表符或换行，Pacemaker 会改动这些字符。未做任何更改。",
  "element.secret-in-clear":
    "{device} 的 {parameter} 是机密信息，而此处的文本会以明文保存和显示。未做任何更改。请删除其值。",
  "option.set-elsewhere":
    "不能在此处设置 {option}：它由 Pacemaker 自行设置，或控制台有专门的命令。未做任何更改。",
  "option.invalid":
    "以下选项无效，Pacemaker 会使用其默认值：{options}。未做任何更改。详细信息中说明了允许的值。",
  "confirm-off.is-up": "{node} 并未关闭：它仍在发送心跳。未执行任何操作。",
  "confirm-off.not-awaited": "群集已经知道 {node} 已关闭。未执行任何操作。",
  "confirm-off.not-ready":
    "{node} 上的 Pacemaker 在 {seconds} 秒内没有响应，因此未做任何确认。请先在该节点上启动群集服务，然后重试。",
  "confirm-off.still-waits":
    "已确认 {node} 关闭，但 {seconds} 秒后群集仍没有仲裁。请检查它还在等待哪些节点。",
  "confirm-off.nobody-else":
    "群集中没有其他已连接且拥有仲裁的节点，因此群集无法接收 {node} 已关闭的确认。未执行任何操作。请先使其他节点恢复联机。",
  "fence-device.unknown": "此群集中没有隔离设备 {device}。它可能已被移除。",
  "quorum.unknown":
    "{node} 上的 Corosync 没有响应，因此仲裁状态未知。请在该服务器上查看 `journalctl -u corosync`。",
  "fence.itself": "{node} 不能隔离自己。未执行任何操作。",
  "fence.disabled": "此群集未启用隔离。未执行任何操作。",
  "fence.no-device": "此群集目前没有可以隔离 {node} 的隔离设备。未执行任何操作。",
  "fence.no-quorum":
    "{through} 没有仲裁，因此不能隔离可能仍在提供服务的 {node}。未执行任何操作。请检查节点之间的网络。",
  "fence.nobody-else":
    "群集中没有其他已连接且具有仲裁的节点，因此无法隔离 {node}。未执行任何操作。请使用服务器自身的电源开关。",
  "cluster.not-all-connected":
    "{nodes} 上的代理未连接，因此无法启动或停止整个群集。未做任何更改。请使这些代理恢复连接，或逐个启动或停止节点。",
  "resource.not-there": "{resource} 当前未在 {node} 上运行，因此无法使其在那里发生故障。未执行任何操作。",
  "resource.fail-unsettled":
    "已向群集报告 {resource} 在 {node} 上发生故障，但 {seconds} 秒后群集仍在处理，并会继续处理。请查看该资源的状态。",
  "node.maintenance-unknown":
    "{seconds} 秒后 {node} 的维护状态仍未改变。可能被其他设置覆盖，例如整个群集的维护。",
  "promoted.cannot-move": "{group} 的主角色不能移到 {node}：Pacemaker 不会在那里提升它。",
  "promoted.would-move-back": "{group} 已在 {node} 上提升为主角色，但不会留在那里：另一节点的分数更高。",
  "promoted.not-there": "{group} 的主角色不能移到 {node}：{group} 未在那里运行。",
  "promoted.timeout":
    "{seconds} 秒内 {group} 未在 {node} 上提升为主角色。移动所用的约束已移除。请查看主角色现在的位置。",
  "group.not-promotable": "{group} 没有主角色。未做任何更改。",
  "revision.unknown": "此群集没有修订版本 {revision}。未做任何更改。",
  "definition.changed-meanwhile":
    "您编辑期间有人更改了配置。现为修订版本 {now}，而您的更改基于修订版本 {expected}。未做任何更改。请比较两者后重新更改。",
  "object.in-maintenance":
    "{of} 处于维护中，因此 Pacemaker 不会启动、停止或移动 {name}。未做任何更改。请先结束维护。",
  "group.takes-no-members":
    "{group} 是单个资源而不是组，不能包含其他资源。未做任何更改。请选择一个组，或新建一个组。",
  "group.unknown": "群集中没有组 {group}。它可能在此期间已被删除。",
  "group.not-empty": "{group} 仍包含 {resources}。请先删除这些资源。",
  "group.empty": "{group} 没有资源，因此不能运行，也不能移动。请先添加资源。",
  "group.cannot-move":
    "Pacemaker 不会在 {node} 上启动 {group}。可能的原因：约束、该节点上的故障，或缺少资源代理。未做任何更改。",
  "group.would-move-back":
    "{group} 不会留在 {node} 上：群集会立即将其移回。如要留在该节点，请在该组的属性中选择“从不自动回复”，或更改首选所有者。",
  "group.copy-not-ready":
    "{group} 暂时不能移到 {node}：{clone} 尚未报告该节点上的副本可以接管。未做任何更改。请等该副本同步到最新后重试。",
  "group.constraint-left":
    "{group} 已移到 {node}，但未能移除移动所用的约束。请在该节点上用 `crm_resource --clear --resource {group}` 移除。",
  "group.move-timeout":
    "{seconds} 秒后 {group} 仍未在 {node} 上完全联机。如果知道它现在在哪里运行，详细信息中有说明。",
  "group.target-offline": "{node} 未联机。未做任何更改。",
  "group.target-standby":
    "{node} 已排空或处于维护中，组不能移到该节点。未做任何更改。请先恢复该节点或结束其维护。",
  "group.unmanaged": "Pacemaker 目前无法移动 {group}：它未受管理，或因故障而被阻止。未做任何更改。",
  "group.has-constraint":
    "{group} 上有以前手动移动或禁止时留下的约束。未做任何更改。请用 `crm_resource --clear --resource {group}` 移除。",
  "resource.unknown": "没有资源 {resource}。它可能在此期间已被删除。",
  "resource.needed": "{dependent} 依赖 {resource}。未做任何更改。请先删除 {dependent}，或更改其依赖关系。",
  "safety.node-unfenceable":
    "没有隔离设备能够隔离 {node}。如果它崩溃，在您确认它已关闭之前，它的组将一直中断。请将 {node} 添加到隔离设备。",
  "safety.group-without-owner": "{group} 将无法在任何节点上运行。请为该组及其资源保留至少一个可能所有者。",
  "safety.used-twice":
    "{group} 已在这些节点上使用 {value}。如果 {resource} 也使用它，群集会混淆两者，并停止正在运行的服务。请为 {resource} 选择其他值。",
  "safety.address-behind-router":
    "{node} 位于另一个子网，{address} 无法故障转移到该节点。请改为给 {group} 设置网络名称，或将 {node} 从其可能的所有者中移除。",
  "safety.address-of-node": "{address} 是节点 {node} 自身的地址。请为 {resource} 选择空闲地址。",
  "safety.address-not-of-network":
    "{address} 不属于节点所在的任何网络。请在节点的网络中为 {resource} 选择空闲地址。",
  "safety.passwords-stay":
    "以下资源在该修订版本中使用的是其他密码，但将保留当前密码：{resources}。请在其属性中修改。",
  "safety.passwords-return": "以下资源将使用该修订版本中的密码：{resources}。请确认这些密码仍然有效。",
  "safety.settings-stay":
    "以下资源保留当前的快照导出、异地容灾和文件夹限额设置：{resources}。如需更改，请使用“存储”页面。",
  "safety.fencing-stays-nodes":
    "保留当前的隔离设置：该修订版本中的节点不同，其隔离设备无法隔离现在的所有节点。",
  "safety.fencing-stays-watchdog": "保留当前的隔离设置：该修订版本的看门狗超时与节点现状不符。",
  "safety.fencing-stays-passwords":
    "保留当前的隔离设置：{devices} 的密码已随设备删除。如需使用该设备，请重新添加。",
  "resource.not-installed": "{node} 上未安装 {program}。请在可能运行该资源的每个节点上安装它。",
  "resource.file-missing": "{node} 上不存在 {file}，或无法读取。请在可能运行该资源的每个节点上创建它。",
  "resource.process-of-other":
    "{resource} 的配置使用了 {group} 的 PID 文件，而 {group} 正在 {node} 上运行。群集会混淆两者，并停止正在运行的服务。未做任何更改。请为 {resource} 设置单独的 PID 文件。",
  "resource.invalid": "{node} 上的资源代理拒绝了 {resource} 的参数。未做任何更改。详细信息中有其消息。",
  "resource.failed":
    "{resource} 在 {node} 上执行 {operation} 失败：{reason}。群集不会自动重试。请先排除原因，然后重新使其联机。",
  "resources.held-back":
    "以下资源未达到要求的状态：{resources}。没有发生故障，而是某条规则或节点的状态阻止了它们。",
  "resources.not-settled": "{seconds} 秒后，以下资源仍未达到要求的状态：{resources}。群集仍在处理。",
  "fencing.check-failed":
    "对隔离设备的 {asked} 次查询中有 {failed} 次失败；详见各步骤。真正隔离时也会同样失败。请更正参数后重新测试。",
  "fencing.power-unknown": "{device} 未报告 {plug} 的电源是开还是关。请检查插口的名称。",
  "fencing.not-confirmed":
    "没有隔离时，两台服务器可能同时写入相同的数据并将其损坏。若要在没有隔离的情况下继续，请键入群集的名称（{cluster}）以确认。",
  "fencing.no-delay-wrapper":
    "毫秒级隔离延迟要求 {node} 上的代理已连接且为最新版本。未做任何更改。请更新代理，或改用整数秒。",
  "fence-device.no-check":
    "查询 {type} 这类代理的电源状态会暴露密码，因此未测试此设备。请隔离一次节点，以确认其有效。",
  "fence-device.failed": "隔离设备（{type}）未报告 {plug} 的电源是否打开。请检查其地址、凭据和插口的名称。",
  "cib.not-a-configuration": "新配置不是 CIB 的配置部分。未做任何更改。",
  "cib.foreign-section": "控制台不能写入 CIB 的 {section} 部分。未做任何更改。",
  "cib.not-a-cib": "当前的 CIB 没有配置部分。",
  "cib.changed":
    "群集的配置在此期间已被更改（现为 {live}，预期为 {guard}）。此操作未做任何更改。请查看新配置后重新更改。",
  "cib.invalid": "Pacemaker 在配置中发现错误，因此未应用。详细信息中列出了错误。",
  "backup.no-directory": "目录 {directory} 不存在。请创建或挂载该目录，或选择其他目录。",
  "backup.no-rights": "控制台无权写入 {directory}。请更改该目录的所有者或权限，或选择其他目录。",
  "backup.read-only":
    "控制台对 {directory} 只有只读权限。请选择其他目录。如果控制台作为 systemd 服务运行，它只能写入 `ReadWritePaths=` 允许的目录：请用 `systemctl edit understudy` 添加该目录，然后重启服务。",
  "backup.file-differs": "从 {directory} 读回的备份与写入的内容不一致，已将其删除。请检查磁盘或网络共享。",
  "backup.no-room": "{directory} 的空间不足。请释放空间，或选择其他目录。",
};
