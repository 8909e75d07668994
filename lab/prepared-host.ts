import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { DebianCache } from "@/lab/debian-root";
import { type Say, stage } from "@/lab/stage";
import { buildStep } from "@/lab/stand-ins/root";

/** Arguments: host name, root, folder of the offered packages, then their names. It starts no service. */
const INSTALL = `name=$1 root=$2 offered=$3; shift 3
hostname "$name"
# Postfix is not configured without an active interface.
ip link set lo up
mount -t proc proc "$root/proc"
for folder in tmp dev/shm; do mount -t tmpfs tmpfs "$root/$folder"; done
mkdir -p "$root/tmp/offered" "$root/tmp/lists/partial"
mount --bind "$offered" "$root/tmp/offered"
echo 'deb [trusted=yes] file:/tmp/offered ./' >"$root/tmp/sources.list"
printf '#!/bin/sh\\nexit 101\\n' >"$root/usr/sbin/policy-rc.d"
chmod +x "$root/usr/sbin/policy-rc.d"
apt() {
  chroot "$root" env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive SYSTEMD_OFFLINE=1 apt-get --yes \\
    -o Dir::Etc::SourceList=/tmp/sources.list -o Dir::Etc::SourceParts=- -o Dir::State::Lists=/tmp/lists \\
    -o DPkg::Options::=--force-unsafe-io "$@"
}
apt update
apt install --no-install-recommends -- "$@"
rm "$root/usr/sbin/policy-rc.d"
umount --recursive "$root"`;

/**
 * What a host starts from to have these offered packages. Each host name has its own, because an installation makes keys and
 * the identifiers of databases.
 * @param from a Debian root, for which the result is a layer; or the disk of hosts with their own kernel, which it replaces
 */
export async function preparedHost(
  name: string,
  packages: readonly string[],
  from: { root: string } | { disk: string },
  cache: DebianCache,
  say: Say,
): Promise<string> {
  const recipe = [from, packages.toSorted(), INSTALL];
  const made = await stage(`host-${name}`, recipe, say, async (folder, scratch) => {
    const [result, root, work] = [join(folder, "prepared"), join(scratch, "root"), join(scratch, "work")];
    for (const each of [root, work]) await mkdir(each);
    if ("disk" in from) await buildStep(["cp", "--sparse=always", from.disk, result]);
    else await mkdir(result);
    const mount =
      "disk" in from
        ? ["ext4", "loop", result]
        : ["overlay", `lowerdir=${from.root},upperdir=${result},workdir=${work}`, "overlay"];
    await buildStep([
      ...["unshare", "--mount", "--uts", "--net", "--pid", "--kill-child", "sh", "-ec"],
      `mount -t "$1" -o "$2" "$3" "$5"; shift 3\n${INSTALL}`,
      ...["sh", ...mount, name, root, cache.packages, ...packages],
    ]);
  });
  return join(made, "prepared");
}
