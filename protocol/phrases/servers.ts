/** Support for a server's system, its settings and older engines. */
export const servers = {
  "check.support": "Support for the system of {node}",
  "check.support.tested": "{os} is tested",
  "check.support.stand-in": "{os} is tested on a stand-in, not on the distribution itself",
  "check.support.expected": "{os} is expected to work, but is not tested",
  "check.support.unlisted": "this installation of {os} is not in the support table, and is not tested",
  "check.support.remedy": "Run a failover drill before you rely on the cluster.",
  "check.old-engine.found": "{os} has {engine}, which is too old",
  "check.old-engine.why":
    "New clusters, new nodes and changes of corosync.conf need Corosync 3 and Pacemaker 2.1 or newer.",
  "check.old-engine.remedy": "Upgrade the server to a release that has them.",
  "check.old-python.found": "{os}, and the agent reports no Python 3.9 or newer",
  "check.old-python.why":
    "Its /usr/bin/python3 is 3.6 by default. The programs on the nodes need 3.9 or newer.",
  "check.old-python.remedy":
    "Run `dnf install python3.12` on the server; before EL 8.10, install python39. The default Python can stay. If the agent differs from the console's, update it too.",
  "check.policies": "System settings of {node}",
  "check.policies.none": "SELinux, AppArmor, FIPS mode and NetworkManager are off",
  "check.policies.unknown":
    "SELinux, AppArmor, FIPS mode and NetworkManager are unknown: update the agent, or read its log",
  "check.selinux.permissive": "SELinux is permissive: it logs denials and blocks nothing",
  "check.selinux.found": "SELinux is enforcing",
  "check.selinux.why":
    "The console labels new cluster disks and shows denials at their resources. This is not tested with the policies of the RHEL family or SUSE.",
  "check.selinux.remedy":
    "Keep SELinux on, and test a failover. Label other folders and unusual ports on every node with `semanage` and `restorecon`.",
  "check.apparmor.found": "AppArmor is on",
  "check.apparmor.why":
    "A service with a profile may be denied files outside its usual folders. The console shows such denials at their resources, and changes no profile.",
  "check.apparmor.remedy": "Allow such folders in /etc/apparmor.d/local on every node.",
  "check.fips.found": "FIPS mode is on",
  "check.fips.why":
    "This server uses ECDSA keys for SSH. It refuses the Ed25519 keys of servers without FIPS mode.",
  "check.fips.remedy":
    "For synchronised folders and remote sites, turn FIPS mode on for all their servers. Set up those from before again, and exports too.",
  "check.network-manager.found": "NetworkManager is running",
  "check.network-manager.why":
    "Reapplying or restarting a connection removes a group's address. The node restores it, but the group may restart if a check comes first.",
  "check.network-manager.remedy": "Drain the node before planned changes of its connections.",
  "check.clones": "Each server has its own machine id",
  "check.clones.found": "the same on {nodes}",
  "check.clones.why":
    "Clones with one machine id can get the same DHCP address, and the same MAC address on bonds and bridges.",
  "check.clones.remedy":
    "On all but one, remove /etc/machine-id and /var/lib/dbus/machine-id, run `systemd-machine-id-setup` and restart the server.",
  "check.feature-set": "The other nodes accept the Pacemaker of {node}",
  "check.feature-set.found": "{node} has {version}, {peer} has {newer}",
  "check.feature-set.why":
    "Its feature set is older. While a newer node coordinates the cluster, {node} cannot join, or return after a restart.",
  "check.feature-set.remedy": "Upgrade Pacemaker on {node} to {newer}.",
  "check.dhcp": "Fixed addresses on {node}",
  "check.dhcp.found": "leased by DHCP: {addresses}",
  "check.dhcp.why":
    "The heartbeat is bound to these addresses. If a lease ends or changes, the node loses that network and may be fenced.",
  "check.dhcp.remedy":
    "Configure them statically, or reserve them with an unlimited lease. In a cloud that keeps a server's address, nothing needs to change.",
  "check.one-adapter.found": "all networks use one adapter ({adapters})",
  "check.one-adapter.why":
    "VLANs, bridges and subnets on one adapter or bond fail together. One of the servers is then fenced.",
  "check.one-adapter.remedy":
    "Add a network on another adapter, preferably a direct cable between the servers.",
  "check.local-networks": "Networks that are left out",
  "check.local-networks.found":
    "{networks}: servers have the same address there, as on a bridge for containers. To use such a network, give each server its own address",
  "check.loopback-name.found": "{node} resolves its own name to {address}",
  "check.loopback-name.why":
    "The heartbeat uses addresses and is not affected. But other servers cannot reach a service that listens on this name.",
  "check.loopback-name.remedy":
    "In /etc/hosts on {node}, move the name from {address} to the server's real address.",
  "server.old-engine":
    "{node} cannot become a node, because its system has {engine}. Upgrade it to a release with Corosync 3 and Pacemaker 2.1 or newer.",
  "server.old-python":
    "{node} cannot become a node, because its agent reports no Python 3.9 or newer. Install the package python3.12 or python39 of {os}, and update the agent.",
  "server.older-pacemaker":
    "The cluster has Pacemaker {newer} and would not let {node} join with {version}, whose feature set is older. The cluster was not changed. Upgrade Pacemaker on {node}.",
  "corosync-conf.old-engine":
    "{node} has {engine}. The console changes corosync.conf and the key only with Corosync 3 and Pacemaker 2.1 or newer, so both stay as they are. Upgrade the nodes, or use the distribution's tools.",
  "found.old-engine":
    "The cluster uses {engine}. The console does not change its nodes, networks, timing, witness or key.",
  "found.old-engine.remedy":
    "Use the distribution's tools for these, or upgrade to Corosync 3 and Pacemaker 2.1 or newer.",
  "found.one-ring": "The nodes have no second ring. If their network fails, the cluster splits.",
  "found.one-ring.remedy": "Use a bond, or stop the cluster and add a second ring with `rrp_mode: passive`.",
} as const;
