export const servers = {
  "check.support": "{node} 的系统支持情况",
  "check.support.tested": "{os} 已经过测试",
  "check.support.stand-in": "{os} 已在模拟环境中测试，未在该发行版本身上测试",
  "check.support.expected": "{os} 预计可用，但未经测试",
  "check.support.unlisted": "此 {os} 系统不在支持列表中，未经测试",
  "check.support.remedy": "正式使用群集之前，请进行一次故障转移演练。",
  "check.old-engine.found": "{os} 使用的 {engine} 版本过旧",
  "check.old-engine.why":
    "新建群集、添加节点和更改 corosync.conf 需要 Corosync 3 和 Pacemaker 2.1 或更高版本。",
  "check.old-engine.remedy": "请将服务器升级到提供这些版本的发行版。",
  "check.old-python.found": "{os}，代理未报告 Python 3.9 或更高版本",
  "check.old-python.why": "其默认的 `/usr/bin/python3` 为 3.6，而节点上的程序需要 3.9 或更高版本。",
  "check.old-python.remedy":
    "请在服务器上运行 `dnf install python3.12`；EL 8.10 之前的版本请安装 `python39`。无需更改默认的 Python。如果代理与控制台提供的不同，请同时更新代理。",
  "check.policies": "{node} 的系统设置",
  "check.policies.none": "SELinux、AppArmor、FIPS 模式和 NetworkManager 均未启用",
  "check.policies.unknown":
    "SELinux、AppArmor、FIPS 模式和 NetworkManager 的状态未知：请更新代理或查看其日志",
  "check.selinux.permissive": "SELinux 处于宽容模式：只记录，不拦截",
  "check.selinux.found": "SELinux 处于强制模式",
  "check.selinux.why":
    "控制台会为新的群集磁盘设置标签，并在资源处显示拒绝记录。尚未使用 RHEL 系列或 SUSE 的策略进行测试。",
  "check.selinux.remedy":
    "无需关闭 SELinux，请测试一次故障转移。其他目录和非常用端口请在每个节点上用 `semanage` 和 `restorecon` 设置标签。",
  "check.apparmor.found": "AppArmor 已启用",
  "check.apparmor.why":
    "受策略约束的服务可能无法访问常用目录之外的文件。控制台会在资源处显示拒绝记录，但不会修改策略。",
  "check.apparmor.remedy": "请在每个节点的 `/etc/apparmor.d/local` 中放行这些目录。",
  "check.fips.found": "FIPS 模式已启用",
  "check.fips.why": "此服务器的 SSH 使用 ECDSA 密钥，并会拒绝未启用 FIPS 模式的服务器所用的 Ed25519 密钥。",
  "check.fips.remedy":
    "如需使用同步文件夹或异地容灾，请在所有相关服务器上启用 FIPS 模式。此前设置的同步文件夹、异地容灾和快照导出需重新设置。",
  "check.network-manager.found": "NetworkManager 正在运行",
  "check.network-manager.why":
    "重新应用或重启网络连接会删除组的虚拟 IP。节点会自动恢复该地址，但如果检查先于恢复执行，该组可能重启。",
  "check.network-manager.remedy": "按计划更改网络连接之前，请先排空该节点。",
  "check.clones": "每台服务器有自己的机器标识",
  "check.clones.found": "{nodes} 的机器标识相同",
  "check.clones.why": "机器标识相同的克隆机可能获得相同的 DHCP 地址，其绑定网卡和网桥的 MAC 地址也可能相同。",
  "check.clones.remedy":
    "保留其中一台，在其余服务器上删除 `/etc/machine-id` 和 `/var/lib/dbus/machine-id`，运行 `systemd-machine-id-setup`，然后重启。",
  "check.feature-set": "其他节点接受 {node} 的 Pacemaker 版本",
  "check.feature-set.found": "{node} 为 {version}，{peer} 为 {newer}",
  "check.feature-set.why":
    "其功能集较旧。只要群集由较新的节点协调，{node} 就无法加入，重启后也无法重新加入。",
  "check.feature-set.remedy": "请将 {node} 上的 Pacemaker 升级到 {newer}。",
  "check.dhcp": "{node} 使用固定地址",
  "check.dhcp.found": "由 DHCP 分配：{addresses}",
  "check.dhcp.why": "心跳绑定在这些地址上。租约到期或地址改变时，节点会失去该网络，并可能被隔离。",
  "check.dhcp.remedy":
    "请改为静态地址，或保留这些地址并设置永久租约。如果云平台已固定服务器的地址，则无需更改。",
  "check.one-adapter.found": "所有网络共用一块网卡（{adapters}）",
  "check.one-adapter.why": "同一网卡或绑定网卡上的 VLAN、网桥和子网会同时中断，届时其中一台服务器将被隔离。",
  "check.one-adapter.remedy": "请在另一块网卡上添加网络，最好是服务器之间的直连网线。",
  "check.local-networks": "不使用的网络",
  "check.local-networks.found":
    "{networks}：多台服务器在其中的地址相同，例如容器网桥。如需使用，请为每台服务器配置不同的地址",
  "check.loopback-name.found": "{node} 将自己的名称解析为 {address}",
  "check.loopback-name.why": "心跳直接使用地址，不受影响。但其他服务器无法访问按此名称监听的服务。",
  "check.loopback-name.remedy": "请在 {node} 的 /etc/hosts 中将该名称从 {address} 改到服务器的实际地址。",
  "server.old-engine":
    "{node} 的系统使用 {engine}，不能成为节点。请升级到提供 Corosync 3 和 Pacemaker 2.1 或更高版本的发行版。",
  "server.old-python":
    "{node} 的代理未报告 Python 3.9 或更高版本，因此不能成为节点。请安装 {os} 的软件包 `python3.12` 或 `python39`，并更新代理。",
  "server.older-pacemaker":
    "群集使用 Pacemaker {newer}，而 {node} 的 {version} 功能集较旧，无法加入。群集未做更改。请升级 {node} 上的 Pacemaker。",
  "corosync-conf.old-engine":
    "{node} 使用 {engine}。控制台仅在 Corosync 3 和 Pacemaker 2.1 或更高版本上更改 corosync.conf 和密钥，因此两者保持不变。请升级节点，或使用发行版自带的工具。",
  "found.old-engine": "群集使用 {engine}。控制台不会更改其节点、网络、检测时间、见证和密钥。",
  "found.old-engine.remedy":
    "请使用发行版自带的工具进行这些更改，或升级到 Corosync 3 和 Pacemaker 2.1 或更高版本。",
  "found.one-ring": "节点之间没有第二个心跳环。该网络中断时群集会分裂。",
  "found.one-ring.remedy": "请使用绑定网卡，或停止群集后添加第二个心跳环并设置 `rrp_mode: passive`。",
};
