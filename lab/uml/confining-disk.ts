import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { type Say, stage } from "@/lab/stage";
import { buildStep, copyTree, installIn, runIn, writeIn } from "@/lab/stand-ins/root";
import { writeImage } from "@/lab/uml/root-disk";

const packages = ["selinux-policy-default", "policycoreutils-python-utils", "auditd", "apparmor"];
/**
 * The modules of Debian's policy that stay on. Without their own, Corosync, Pacemaker and DRBD's tools run as initrc_t. Like
 * cluster_t of the RHEL family, it is unconfined, and a daemon that it starts enters its own domain.
 */
const modules = ["base", "unconfined", "apache", "ssh", "xserver", "staff", "unprivuser", "xdg", "getty"];
/** The lab's way in, and system tools. Debian's policy knows neither hostfs nor a cluster that calls them. */
const permissive = [
  "sshd",
  "mount",
  "fsadm",
  "ifconfig",
  "kmod",
  "udev",
  "systemd_generator",
  "systemd_tmpfiles",
];
const files = {
  "/etc/selinux/config": "SELINUX=enforcing\nSELINUXTYPE=default\n",
  "/root/lab.cil": [
    ...permissive.map((domain) => `(typepermissive ${domain}_t)`),
    // As in the RHEL family's policy.
    '(filecon "/run/nginx.*" any (system_u object_r httpd_runtime_t ((s0) (s0))))',
  ].join("\n"),
  "/etc/systemd/system/lab-labels.service": `[Unit]
Description=Labels the files that the lab wrote before the policy was loaded
ConditionSecurity=selinux
DefaultDependencies=no
Before=sysinit.target systemd-udevd.service systemd-modules-load.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=restorecon -R /etc /usr/sbin/fence_lab
[Install]
WantedBy=sysinit.target
`,
};

const rootWithPackages = (disk: string, say: Say): Promise<string> =>
  stage("confining-root", [disk, packages, 1], say, async (folder, scratch) => {
    const root = join(folder, "root");
    const copy = 'mount -o loop,ro,noload "$1" "$2" && cp --archive "$2" "$3"';
    await buildStep(["unshare", "--mount", "sh", "-c", copy, "sh", disk, scratch, root]);
    await installIn(root, packages, scratch);
  });

/** A copy of a root disk, with an enforcing SELinux and with AppArmor. The kernel's argument `security` chooses one. */
export async function confiningDisk(disk: string, say: Say): Promise<string> {
  const installed = await rootWithPackages(disk, say);
  const made = await stage("confining-disk", [installed, modules, files, 1], say, async (folder, scratch) => {
    const root = join(scratch, "root");
    await copyTree(join(installed, "root"), root);
    for (const [path, text] of Object.entries(files)) await writeIn(root, path, text);
    const all = await readdir(join(root, "var/lib/selinux/default/active/modules/100"));
    const others = all.filter((name) => !modules.includes(name)).map((name) => `--remove=${name}`);
    await runIn(root, ["semodule", "--noreload", "--priority=100", ...others, "--install=/root/lab.cil"]);
    await runIn(root, ["systemctl", "enable", "lab-labels"]);
    await runIn(root, ["systemctl", "disable", "auditd"]);
    const contexts = "/etc/selinux/default/contexts/files/file_contexts";
    await runIn(root, ["setfiles", "-F", "-m", "-e", "/proc", contexts, "/"]);
    await writeImage(root, join(folder, "disk.img"));
  });
  return join(made, "disk.img");
}
