import { chmod, mkdir, readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { paths } from "@/agent/paths";
import { RPM_MARK } from "@/agent/update/package-format";
import type { PackageFormat } from "@/protocol/agent-package";

const root = fileURLToPath(new URL("../..", import.meta.url));
const MODULES = "/usr/lib/ocf/lib/understudy";
export const PROGRAMS = dirname(paths.program);
/** Their conditions say whether there is anything to do. */
const startsAtBoot = /-(update|split)\.service$|\.path$/;
const startsWithPacemaker = /-(network-watch|quorum-guard|ask-sites)\.service$/;
const DISPATCHER = "/usr/lib/NetworkManager/dispatcher.d";
const HELPERS = [
  "alert",
  "before-removal",
  "corosync-reader",
  "pacemaker-reader",
  "process-ends",
  "scheduling-pauses",
  "witness-priority",
];

/** A file or link of a package, by its path on the server. */
export type Entry = { path: string; content: Buffer; mode: number } | { path: string; target: string };

/** A source file in this folder. */
export const part = (name: string): string => join(root, "agent/package", name);

async function fileIn(folder: string, source: string, mode = 0o755): Promise<Entry> {
  return { path: join(folder, basename(source)), content: await readFile(source), mode };
}

function unitsOf(files: string[], format: PackageFormat): (Entry | Promise<Entry>)[] {
  const folder = format === "deb" ? "/lib/systemd/system" : "/usr/lib/systemd/system";
  const links = files
    .map((file) => basename(file))
    .flatMap((name) => {
      const wantedBy = startsWithPacemaker.test(name)
        ? "pacemaker.service"
        : startsAtBoot.test(name) && "multi-user.target";
      return wantedBy ? [{ path: join(folder, `${wantedBy}.wants`, name), target: `../${name}` }] : [];
    });
  return [...files.map((file) => fileIn(folder, file, 0o644)), ...links];
}

/** What only the console's agent needs. */
export function listAgentFiles(format: PackageFormat): Promise<Entry[]> {
  const units = ["understudy-agent", "understudy-agent-update", "understudy-agent-split"];
  return Promise.all([
    fileIn("/usr/bin", part("understudy-agent")),
    fileIn(PROGRAMS, part("update-agent")),
    fileIn(PROGRAMS, part("split-package")),
    ...unitsOf(
      units.map((name) => part(`${name}.service`)),
      format,
    ),
    ...(format === "rpm" ? [{ path: RPM_MARK, content: Buffer.alloc(0), mode: 0o644 }] : []),
  ]);
}

/** What a cluster needs without a console. That includes the bundle, which watches networks, synchronises folders and guards disks. */
export async function listClusterFiles(bundle: string, format: PackageFormat): Promise<Entry[]> {
  const features = (await readdir(join(root, "features"), { recursive: true })).sort();
  // `units` run beside the agent. `ocf`: resource agents. `ocf-lib`: their modules and helpers. `sbin`: fence agents.
  const ofFeatures = (folder: "units" | "ocf" | "ocf-lib" | "sbin" | "dispatcher") =>
    features.filter((file) => file.includes(`/agent/${folder}/`)).map((file) => join(root, "features", file));
  const python = join(root, "agent/python/understudy");
  const shared = (await readdir(python)).filter((name) => name.endsWith(".py"));
  const entries = await Promise.all([
    { path: paths.program, content: await readFile(bundle), mode: 0o755 },
    fileIn(paths.interpreters, part("node")),
    fileIn("/usr/sbin", part("fence_understudy_delay")),
    ...HELPERS.map((name) => fileIn(PROGRAMS, part(name))),
    ...ofFeatures("sbin").map((file) => fileIn("/usr/sbin", file)),
    ...ofFeatures("ocf").map((file) => fileIn("/usr/lib/ocf/resource.d/understudy", file)),
    ...ofFeatures("ocf-lib").map((file) => fileIn(MODULES, file, file.endsWith(".py") ? 0o644 : 0o755)),
    // NetworkManager runs a script in no-wait.d at once, without waiting for the others.
    ...ofFeatures("dispatcher").flatMap((file) => [
      fileIn(`${DISPATCHER}/no-wait.d`, file),
      { path: join(DISPATCHER, basename(file)), target: `no-wait.d/${basename(file)}` },
    ]),
    ...shared.map((name) => fileIn(`${MODULES}/understudy`, join(python, name), 0o644)),
    ...unitsOf([part("understudy-network-watch.service"), ...ofFeatures("units")], format),
  ]);
  if (format === "deb") return [...entries, ...(await listUpdateSettings())];
  return [...entries.map(withChosenPython), await fileIn(paths.interpreters, part("python3"))];
}

/** They keep automatic updates from restarting the cluster. */
const listUpdateSettings = (): Promise<Entry[]> =>
  Promise.all(
    Object.entries({
      "/etc/needrestart/conf.d/understudy.conf": "needrestart.conf",
      "/etc/apt/apt.conf.d/51understudy": "unattended-upgrades.conf",
    }).map(async ([path, name]) => ({ path, content: await readFile(part(name)), mode: 0o644 })),
  );

/** The bundle stays as it is, because its digest identifies the build. It finds Python through its PATH. */
function withChosenPython(entry: Entry): Entry {
  if ("target" in entry || entry.path === paths.program) return entry;
  const text = entry.content
    .toString()
    .replace(/\/usr\/bin\/python3(?![\w.])/g, `${paths.interpreters}/python3`);
  return { ...entry, content: Buffer.from(text) };
}

export async function writeTree(tree: string, entries: Entry[]): Promise<void> {
  for (const entry of entries) {
    const path = join(tree, entry.path);
    await mkdir(dirname(path), { recursive: true, mode: 0o755 });
    if ("target" in entry) {
      await symlink(entry.target, path);
    } else {
      await writeFile(path, entry.content);
      await chmod(path, entry.mode);
    }
  }
}
