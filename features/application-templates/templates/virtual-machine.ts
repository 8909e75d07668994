import type { System } from "@/features/application-templates/templates/system";
import type { Template, TemplateFor } from "@/features/application-templates/templates/template";

/** By default the resource agent writes the machine's size into the CIB, which would count as a change by other tools. */
export const machineParameters = {
  hypervisor: "qemu:///system",
  autoset_utilization_cpu: "false",
  autoset_utilization_host_memory: "false",
  autoset_utilization_hv_memory: "false",
} as const;

const virsh = { "/usr/bin/virsh": "libvirt-client" };

/** EL from 9 on and SUSE run one daemon for each driver. */
const layoutsOf = ({
  release,
  major,
}: System): Record<System["family"], Pick<Template, "running" | "programs">> => ({
  debian: { running: { "libvirtd.socket": "libvirt-daemon-system" } },
  el: {
    running: {
      [major < 9 || /^(openeuler|kylin) /i.test(release) ? "libvirtd.socket" : "virtqemud.socket"]:
        "libvirt-daemon-kvm",
    },
    programs: virsh,
  },
  suse: { running: { "virtqemud.socket": "libvirt-daemon-qemu" }, programs: virsh },
});

export const virtualMachine: TemplateFor = (system) => ({
  name: { en: "Virtual machine", zh: "虚拟机" },
  about: {
    en: "A libvirt machine on a cluster disk. It restarts when it moves.",
    zh: "位于群集磁盘上的 libvirt 虚拟机，移动时会重启。",
  },
  words: "vm kvm qemu libvirt hyper-v guest 虚拟化",
  parts: [{ suffix: "Machine", type: "ocf:heartbeat:VirtualDomain", parameters: machineParameters }],
  ...layoutsOf(system)[system.family],
  sameFiles: ["config"],
  paths: ["config"],
  data: {},
  startSeconds: 300,
  checks: [{ port: null }],
  guestAddress: true,
  ownAddress: true,
});
