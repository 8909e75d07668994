import type { Template } from "@/features/application-templates/templates/template";

/** By default the resource agent writes the machine's size into the CIB, which would count as a change by other tools. */
export const machineParameters = {
  hypervisor: "qemu:///system",
  autoset_utilization_cpu: "false",
  autoset_utilization_host_memory: "false",
  autoset_utilization_hv_memory: "false",
} as const;

export const virtualMachine: Template = {
  name: { en: "Virtual machine", zh: "虚拟机" },
  about: {
    en: "A libvirt machine on a cluster disk. It restarts when it moves.",
    zh: "位于群集磁盘上的 libvirt 虚拟机，移动时会重启。",
  },
  words: "vm kvm qemu libvirt hyper-v guest 虚拟化",
  parts: [{ suffix: "Machine", type: "ocf:heartbeat:VirtualDomain", parameters: machineParameters }],
  running: { "libvirtd.socket": "libvirt-daemon-system" },
  sameFiles: ["config"],
  paths: ["config"],
  data: {},
  startSeconds: 300,
  checks: [{ port: null }],
  guestAddress: true,
  ownAddress: true,
};
