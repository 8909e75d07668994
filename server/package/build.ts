import { execFile } from "node:child_process";
import {
  chmod,
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { copyPackagedFiles } from "@/server/build/packaged-files";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";
import { INSTALLED_AS, NODE_DOWNLOADS } from "@/server/package/places";
import { installRuntime } from "@/server/package/runtime";
import { copyTracedPackages } from "@/server/package/traced-packages";
import { programFolder } from "@/server/program-folder";

const run = promisify(execFile);

/**
 * `npm run package`: Debian's package of the console, for this machine's architecture, from the built files. It contains its own
 * Node and Postgres.
 */
async function buildPackage(): Promise<string> {
  const { version, description } = JSON.parse(await readFile(join(programFolder, "package.json"), "utf8"));
  const { stdout } = await run("dpkg", ["--print-architecture"]);
  const architecture = stdout.trim();
  const file = join(programFolder, "dist", `understudy_${version}_${architecture}.deb`);
  if (await isCurrent(file)) return file;
  const work = await mkdtemp(join(tmpdir(), "understudy-package-"));
  try {
    const tree = join(work, "tree");
    const console = join(tree, INSTALLED_AS);
    await copyPackagedFiles(programFolder, console);
    await rm(join(console, "dist", NODE_DOWNLOADS), { recursive: true, force: true });
    await copyTracedPackages(programFolder, console);
    await installRuntime(join(console, "runtime"), `${INSTALLED_AS}/runtime`, work);
    // Where the console looks for Postgres (server/database/postgres-programs.ts).
    await symlink("../runtime", join(console, `dist/postgres-${POSTGRES_MAJOR}`));
    await copyFiles(tree);
    await build({
      entryPoints: [join(programFolder, "server/package/export-settings.ts")],
      outfile: join(console, "dist/export-settings.cjs"),
      bundle: true,
      platform: "node",
    });
    const kilobytes = (await run("du", ["--summarize", "--block-size=1K", tree])).stdout.split("\t")[0];
    const control = [
      "Package: understudy",
      ...[`Version: ${version}`, `Architecture: ${architecture}`, `Installed-Size: ${kilobytes}`],
      ...["Section: admin", "Priority: optional", "Maintainer: Understudy <understudy@localhost>"],
      "Depends: libc6 (>= 2.28), passwd, init-system-helpers",
      `Description: ${description}`,
      " Contains the console with its own Node and Postgres.",
      "",
    ];
    await writeFile(join(tree, "DEBIAN/control"), control.join("\n"));
    await run("chmod", ["--recursive", "u=rwX,go=rX", tree]);
    await chmod(join(tree, "etc/understudy/console.env"), 0o600);
    // Packed and unpacked several times as fast as with xz.
    await run("dpkg-deb", ["--root-owner-group", "-Zzstd", "-z9", "--build", tree, `${file}.new`]);
    await rename(`${file}.new`, file);
    return file;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Whether it was made after the last change of the built programs and of what is only in the package. */
async function isCurrent(file: string): Promise<boolean> {
  const made = await stat(file).catch(() => null);
  if (!made) return false;
  const own = join(programFolder, "server/package");
  const sources = [
    ...["agent", "server", "cli", "screens"].map((part) => join(programFolder, "dist", `${part}.stamp`)),
    ...[
      "CHANGELOG.md",
      "LICENSE",
      "docs/monitoring/alerts.yaml",
      "docs/monitoring/grafana-dashboard.json",
    ].map((name) => join(programFolder, name)),
    ...(await readdir(own, { recursive: true }))
      .filter((name) => !name.endsWith(".test.ts"))
      .map((name) => join(own, name)),
  ];
  const changed = await Promise.all(sources.map(async (source) => (await stat(source)).mtimeMs));
  return Math.max(...changed) < made.mtimeMs;
}

async function copyFiles(tree: string): Promise<void> {
  const files: [name: string, target: string, mode: number][] = [
    ["understudy", "usr/bin/understudy", 0o755],
    ["understudy.service", "usr/lib/systemd/system/understudy.service", 0o644],
    ["container-entrypoint", `${INSTALLED_AS}/container-entrypoint`, 0o755],
    ["console.env", "etc/understudy/console.env", 0o600],
    ["postinst", "DEBIAN/postinst", 0o755],
    ["prerm", "DEBIAN/prerm", 0o755],
    ["postrm", "DEBIAN/postrm", 0o755],
  ];
  for (const [name, target, mode] of files) {
    const path = join(tree, target);
    await mkdir(dirname(path), { recursive: true });
    await cp(join(programFolder, "server/package/files", name), path);
    await chmod(path, mode);
  }
  await writeFile(join(tree, "DEBIAN/conffiles"), "/etc/understudy/console.env\n");
}

const file = await buildPackage();
const { size } = await stat(file);
console.log(`package: ${file} (${(size / 1_000_000).toFixed(0)} MB)`);
