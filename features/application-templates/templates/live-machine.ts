import type { TemplateFor } from "@/features/application-templates/templates/template";
import {
  machineParameters,
  virtualMachine,
} from "@/features/application-templates/templates/virtual-machine";

const sshClients = { debian: "openssh-client", el: "openssh-clients", suse: "openssh-clients" };

export const liveMachine: TemplateFor = (system) => ({
  ...virtualMachine(system),
  name: { en: "Virtual machine with live migration", zh: "可实时迁移的虚拟机" },
  about: {
    en: "A libvirt machine that keeps running while it moves.",
    zh: "移动期间保持运行的 libvirt 虚拟机。",
  },
  advice: {
    en: "All nodes must reach its disk at the same time, such as a LUN or an NFS share, with cache='none'. Root needs SSH keys between the nodes. If a migration fails, the machine restarts.",
    zh: "所有节点必须能同时访问其磁盘（例如 LUN 或 NFS 共享），并设置 cache='none'。节点之间需要配置 root 的 SSH 密钥。迁移失败时，虚拟机会重启。",
  },
  parts: [
    {
      suffix: "Machine",
      type: "ocf:heartbeat:VirtualDomain",
      parameters: { ...machineParameters, migration_transport: "ssh" },
      liveMigration: true,
    },
  ],
  programs: {
    ...virtualMachine(system).programs,
    "/usr/bin/ssh": sshClients[system.family],
    "/usr/sbin/sshd": "openssh-server",
  },
  // A disk that the cluster mounts on one node would stop the machine for every move.
  data: undefined,
});
