import { join } from "node:path";
import { type Say, stage } from "@/lab/stage";
import { named, type Repack } from "@/lab/stand-ins/repack";
import { copyTree, installIn, runIn } from "@/lab/stand-ins/root";
import type { RpmSystem } from "@/lab/stand-ins/rpm-systems";
import { kernelHostPackages, sleepingServices } from "@/lab/uml/root-disk";

const storageOfEl: Repack[] = [
  { name: "drbd84-utils", debian: ["drbd-utils"] },
  named("kmod-drbd84", "drbd-utils"),
  {
    name: "iscsi-initiator-utils",
    debian: ["open-iscsi"],
    without: "/open-iscsi\\.service$",
    written: {
      "etc/iscsi/initiatorname.iscsi": "GenerateName=yes\n",
      "usr/lib/systemd/system/iscsi.service": [
        ...["[Unit]", "Wants=iscsid.service", "After=iscsid.service"],
        ...["[Service]", "Type=oneshot", "RemainAfterExit=yes"],
        "ExecStart=-/usr/sbin/iscsiadm --mode node --loginall=automatic",
        ...["[Install]", "WantedBy=multi-user.target", ""],
      ].join("\n"),
    },
  },
  {
    name: "device-mapper-multipath",
    debian: ["multipath-tools"],
    written: {
      "usr/lib/systemd/system/multipathd.service.d/el.conf":
        "[Unit]\nConditionPathExists=/etc/multipath.conf\n",
    },
  },
  named("device-mapper-persistent-data", "thin-provisioning-tools"),
  named("sg3_utils", "sg3-utils"),
  ...["e2fsprogs", "lvm2", "unison", "xfsprogs"].map((name) => named(name)),
];

/** The stand-in for EL on hosts with their own kernel. The lab reaches them by SSH. */
export const withStorage = (system: RpmSystem): RpmSystem => ({
  ...system,
  base: [...system.base, ...storageOfEl],
  onNodes: [...system.onNodes, "openssh-clients", "openssh-server"],
});

/** A copy of the root with the tools of RPM systems, which also has those for storage. */
export async function storageToolsRoot(tools: string, say: Say): Promise<string> {
  const packages = [...kernelHostPackages, "unison"];
  const made = await stage("storage-tools", [tools, packages, 1], say, async (folder, scratch) => {
    const root = join(folder, "root");
    await copyTree(tools, root);
    await installIn(root, packages, scratch);
    // The hosts' kernel cannot filter packets.
    await runIn(root, ["systemctl", "disable", "firewalld", ...sleepingServices]);
  });
  return join(made, "root");
}
