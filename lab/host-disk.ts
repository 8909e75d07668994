import { chmod, copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { addressOf, gatewayOf, hostNames } from "@/lab/layout";
import { command, tryCommand } from "@/lab/run-command";

const fenceAgent = fileURLToPath(new URL("fence_lab", import.meta.url));
export const DISK_BYTES = 4 * 1024 ** 3;

/**
 * Mounts a host's disk and writes its first files, unless that was done before. The disk is a tmpfs that holds the upper
 * part of the host's overlay and survives crashes of the host.
 * @param layer of prepared-host.ts. It is copied, because an overlay cannot rename the folders of its lower part
 */
export async function prepareHostDisk(
  folder: string,
  index: number,
  name: string,
  hasApt: boolean,
  layer?: string,
): Promise<void> {
  await mkdir(folder, { recursive: true });
  if ((await tryCommand(["mountpoint", "--quiet", folder])).code === 0) return;
  await command(["mount", "-t", "tmpfs", "-o", `mode=755,size=${DISK_BYTES}`, "tmpfs", folder]);
  if (layer) await command(["cp", "--archive", layer, join(folder, "upper")], { timeoutMs: 120_000 });
  await writeFirstFiles(folder, index, name);
  await dropRealTimeWithWitness(join(folder, "upper/etc"));
  if (hasApt) await writeAptSources(join(folder, "upper/etc"));
}

/**
 * Corosync spins while it waits for a witness (docs/internals/quorum.md). At real-time priority, that would starve the other
 * hosts, which share the machine's processors. So it gets the priority it takes where real time is refused.
 */
async function dropRealTimeWithWitness(etc: string): Promise<void> {
  const dropIns = join(etc, "systemd/system/corosync-qdevice.service.d");
  const lower = "chrt --all-tasks --other --pid 0 $$pid && renice --priority -20 --pgrp $$pid";
  await mkdir(dropIns);
  await writeFile(
    join(dropIns, "lab.conf"),
    `[Service]\nExecStartPre=+/bin/sh -c 'pid=$$(systemctl show --value --property=MainPID corosync) && ${lower}'\n`,
  );
}

async function writeAptSources(etc: string): Promise<void> {
  await mkdir(join(etc, "apt/sources.list.d"), { recursive: true });
  await writeFile(join(etc, "apt/sources.list"), "");
  await writeFile(join(etc, "apt/sources.list.d/lab.list"), "deb [trusted=yes] file:/opt/packages ./\n");
}

async function writeFirstFiles(folder: string, index: number, name: string): Promise<void> {
  for (const part of ["upper/etc/systemd/system", "upper/usr/sbin", "work", "root"]) {
    await mkdir(join(folder, part), { recursive: true });
  }
  const etc = join(folder, "upper/etc");
  const neighbours = hostNames.map((host) => `${addressOf(index, "public", host)} ${host}`).join("\n");
  await writeFile(join(etc, "hosts"), `127.0.0.1 localhost\n::1 localhost\n${neighbours}\n`);
  await writeFile(join(etc, "hostname"), `${name}\n`);
  await writeFile(join(etc, "machine-id"), "");
  await writeFile(join(etc, "resolv.conf"), "");
  await writeFile(join(etc, "lab-power-switch"), `${gatewayOf(index)}\n`);
  // The hosts share the machine's clock and may not set it (host-init.sh). So chronyd only measures, and its unit has to
  // start without the capability to set it.
  await mkdir(join(etc, "default"), { recursive: true });
  await writeFile(join(etc, "default/chrony"), 'DAEMON_OPTS="-F 1 -x"\n');
  await mkdir(join(etc, "systemd/system/chrony.service.d"));
  await writeFile(join(etc, "systemd/system/chrony.service.d/lab.conf"), "[Unit]\nConditionCapability=\n");
  await copyFile(fenceAgent, join(folder, "upper/usr/sbin/fence_lab"));
  await chmod(join(folder, "upper/usr/sbin/fence_lab"), 0o755);
  for (const unit of [
    "systemd-logind.service",
    "systemd-modules-load.service", // The hosts run on the machine's kernel and have no modules.
    "apt-daily.timer",
    "apt-daily-upgrade.timer",
    "e2scrub_all.timer",
    "fstrim.timer",
  ]) {
    await command(["ln", "--symbolic", "--force", "/dev/null", join(etc, "systemd/system", unit)]);
  }
}
