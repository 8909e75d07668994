import { link, mkdir, readdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { cachePartsIn, type DebianCache } from "@/lab/debian-root";
import { indexPackages, offeredPackages } from "@/lab/offered-packages";
import { privateApt } from "@/lab/private-apt";
import { type Say, stage } from "@/lab/stage";
import {
  buildStep,
  copyTree,
  installIn,
  purgeIn,
  removeIn,
  runIn,
  writeIn,
  writeOsRelease,
} from "@/lab/stand-ins/root";
import { STAND_IN_BASIS } from "@/lab/suite";

const osRelease = {
  NAME: "Ubuntu stand-in",
  PRETTY_NAME: "Ubuntu 24.04 (stand-in)",
  ID: "ubuntu",
  ID_LIKE: "debian",
  VERSION_ID: "24.04",
  VERSION_CODENAME: "noble",
};
/** `inBase` follows Ubuntu's server documentation. The other agents in `folder` go to NAME-extra. */
const splits = [
  {
    name: "resource-agents",
    folder: "usr/lib/ocf/resource.d/heartbeat",
    inBase: ["IPaddr2", "iscsi", "iSCSILogicalUnit", "iSCSITarget", "LVM-activate"],
  },
  {
    name: "fence-agents",
    folder: "usr/sbin",
    inBase: "ipmilan ipmilanplus idrac ilo3 ilo4 ilo5 imm mpath sbd scsi virsh"
      .split(" ")
      .map((agent) => `fence_${agent}`),
  },
];
/** These depend on resource-agents. */
const dependents = ["pacemaker-cli-utils", "pacemaker-resource-agents"];
/** Debian 11 has the same Node 12 as Ubuntu 22.04. */
const oldNode = ["nodejs", "libnode72", "libicu67", "libssl1.1"];
const isOfNode = /^(lib)?node/;

/** The two roots and the repository of the stand-in for Ubuntu. */
export async function ubuntuRoots(debian: DebianCache, say: Say): Promise<DebianCache> {
  const recipe = [debian, offeredPackages(STAND_IN_BASIS), osRelease, splits, dependents, oldNode, 1];
  const made = await stage("ubuntu", recipe, say, async (folder, scratch) => {
    const cache = cachePartsIn(folder);
    const debian11 = await privateApt(join(scratch, "debian-11"), "bullseye", "packages");
    await debian11.run(["--option=Dir::State::status=/dev/null", "download", ...oldNode]);
    for (const root of ["base", "cluster"] as const) {
      await copyTree(debian[root], cache[root]);
      await installIn(cache[root], ["ufw"], scratch);
      await runIn(cache[root], ["sed", "--in-place", "s/^ENABLED=.*/ENABLED=yes/", "/etc/ufw/ufw.conf"]);
      await replaceNode(cache[root], debian11.download);
      await writeOsRelease(cache[root], osRelease);
    }
    await linkPackages(debian.packages, cache.packages);
    await removeIn(
      cache.packages,
      (await readdir(cache.packages)).filter((file) => isOfNode.test(file)),
    );
    await linkPackages(debian11.download, cache.packages);
    const changed = join(cache.cluster, "changed");
    await mkdir(changed);
    for (const tree of await changedTrees(cache.packages, scratch))
      await buildStep(["dpkg-deb", "-Znone", "--build", tree, changed]);
    await linkPackages(changed, cache.packages);
    await indexPackages(cache.packages);
    await purgeIn(
      cache.cluster,
      splits.map(({ name }) => name),
    );
    await runIn(cache.cluster, ["dpkg", "--install", "--force-unsafe-io", "--recursive", "/changed"]);
    await rm(changed, { recursive: true });
  });
  return cachePartsIn(made);
}

async function replaceNode(root: string, packages: string): Promise<void> {
  const installed = await runIn(root, ["dpkg-query", "--show", `--showformat=\${Package}\n`]);
  await purgeIn(
    root,
    installed.split("\n").filter((name) => isOfNode.test(name)),
  );
  await linkPackages(packages, join(root, "node"));
  await runIn(root, ["dpkg", "--install", "--force-unsafe-io", "--recursive", "/node"]);
  await removeIn(root, ["node"]);
}

async function linkPackages(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true });
  for (const file of await readdir(from))
    if (file.endsWith(".deb")) await link(join(from, file), join(to, file));
}

/** Takes the packages that differ out of the repository. Returns the unpacked packages that replace them. */
async function changedTrees(repository: string, scratch: string): Promise<string[]> {
  const takeOut = async (name: string): Promise<Unpacked> => {
    const files = (await readdir(repository)).filter((file) => file.startsWith(`${name}_`));
    const [file] = files;
    if (!file) throw new Error(`the lab's repository has no package ${name}`);
    const tree = join(scratch, name);
    await buildStep(["dpkg-deb", "--raw-extract", join(repository, file), tree]);
    await removeIn(repository, files);
    return { tree, control: await readFile(join(tree, "DEBIAN/control"), "utf8") };
  };
  const trees: string[] = [];
  for (const name of dependents) {
    const { tree, control } = await takeOut(name);
    await writeIn(tree, "DEBIAN/control", control.replace(/^Depends:.* resource-agents/m, "$&-base"));
    trees.push(tree);
  }
  for (const how of splits) for (const tree of await split(await takeOut(how.name), how)) trees.push(tree);
  return trees;
}

interface Unpacked {
  tree: string;
  control: string;
}

async function split(
  { tree, control }: Unpacked,
  { name, folder, inBase }: (typeof splits)[number],
): Promise<string[]> {
  const extra = `${tree}-extra`;
  await mkdir(join(extra, folder), { recursive: true });
  for (const agent of await readdir(join(tree, folder))) {
    if (!inBase.includes(agent) && !agent.startsWith("."))
      await rename(join(tree, folder, agent), join(extra, folder, agent));
  }
  const controlOf = (part: string) => control.replace(/^Package: .*/m, `$&-${part}`);
  // Debian's scripts ask dpkg for the package's old name.
  await removeIn(tree, ["DEBIAN", "usr/share/python3"]);
  await writeIn(tree, "DEBIAN/control", controlOf("base"));
  await writeIn(tree, "DEBIAN/postinst", `#!/bin/sh\nsystemd-tmpfiles --create ${name}.conf\n`, 0o755);
  await writeIn(
    extra,
    "DEBIAN/control",
    controlOf("extra").replace(/^Depends: .*/m, `Depends: ${name}-base`),
  );
  return [tree, extra];
}
