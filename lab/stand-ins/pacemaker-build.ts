import { readdir, rename } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { DebianCache } from "@/lab/debian-root";
import { privateApt } from "@/lab/private-apt";
import { type Say, stage } from "@/lab/stage";
import { copyTree, installIn, runIn } from "@/lab/stand-ins/root";
import { STAND_IN_BASIS } from "@/lab/suite";

const buildPackages = [
  ...["gcc", "make", "automake", "autopoint", "gettext", "libtool", "pkg-config", "dpkg-dev"],
  ...["libcfg-dev", "libcmap-dev", "libcpg-dev", "libquorum-dev", "libqb-dev"],
  ...["libbz2-dev", "libdbus-1-dev", "libglib2.0-dev", "libgnutls28-dev", "libltdl-dev"],
  ...["libxml2-dev", "libxml2-utils", "libxslt1-dev", "uuid-dev"],
];
const optionsOfEl = [
  ...["--prefix=/usr", "--sysconfdir=/etc", "--localstatedir=/var", "--runstatedir=/run"],
  ...["--libdir=/usr/lib64", "--libexecdir=/usr/libexec", "--with-configdir=/etc/sysconfig"],
  ...["--enable-systemd", "--with-systemdsystemunitdir=/usr/lib/systemd/system", "--with-corosync"],
  ...["--with-cibsecrets", "--enable-compat-2.0", "--with-resource-stickiness-default=1"],
];
const forSpeed = ["--disable-static", "--disable-dependency-tracking", "--disable-hardening", "CFLAGS=-O0"];
const folders = "SUBDIRS=replace include lib daemons tools xml etc extra";

/** The installed files of Pacemaker, built from Debian's source package with the paths and options of EL. */
export async function pacemakerOfEl(debian: DebianCache, say: Say): Promise<string> {
  const recipe = [debian.cluster, buildPackages, optionsOfEl, forSpeed, 1];
  const made = await stage("pacemaker", recipe, say, async (folder, scratch) => {
    const root = join(scratch, "root");
    await copyTree(debian.cluster, root);
    await installIn(root, buildPackages, join(scratch, "packages"));
    await unpackSource(root, join(scratch, "source"));
    const run = (argv: string[]) => runIn(root, argv, "/source");
    // Leaves out the documentation and the tests.
    await run(["sed", "--in-place", `s/^SUBDIRS.*/${folders}/`, "Makefile.am"]);
    await run(["./autogen.sh"]);
    await run(["./configure", ...optionsOfEl, ...forSpeed, "--disable-fatal-warnings"]);
    await run(["make", `--jobs=${availableParallelism()}`, "all"]);
    await run(["make", "install", "DESTDIR=/built"]);
    await rename(join(root, "built"), join(folder, "files"));
  });
  return join(made, "files");
}

async function unpackSource(root: string, scratch: string): Promise<void> {
  const apt = await privateApt(scratch, STAND_IN_BASIS, "sources");
  await apt.run(["source", "--download-only", "pacemaker"]);
  const description = (await readdir(apt.download)).find((file) => file.endsWith(".dsc"));
  if (!description) throw new Error("apt-get brought no source package of Pacemaker");
  await rename(apt.download, join(root, "download"));
  await runIn(root, ["dpkg-source", "--extract", `/download/${description}`, "/source"]);
}
