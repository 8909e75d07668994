import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { chmod, cp, mkdir, readdir, readFile, rename, rm, stat, symlink } from "node:fs/promises";
import { machine } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { z } from "zod";
import { inWorkFolder } from "@/agent/package/formats/in-work-folder";
import { debianArchitecture, packDeb } from "@/agent/package/formats/pack-deb";
import { packRpm } from "@/agent/package/formats/pack-rpm";
import type { Recipe } from "@/agent/package/formats/recipe";
import { type PackageFormat, packageFormats } from "@/protocol/agent-package";
import { copyPackagedFiles } from "@/server/build/packaged-files";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";
import { INSTALLED_AS, NODE_DOWNLOADS } from "@/server/package/places";
import { GLIBC, installRuntime } from "@/server/package/runtime";
import { copyTracedPackages } from "@/server/package/traced-packages";
import { programFolder } from "@/server/program-folder";

const run = promisify(execFile);

const { version, description } = JSON.parse(await readFile(join(programFolder, "package.json"), "utf8"));
const SETTINGS = "/etc/understudy/console.env";
const part = (name: string) => join(programFolder, "server/package/files", name);

/** The installed files, from the built ones. They include Node and Postgres for this machine's architecture. */
async function writeTree(tree: string, work: string): Promise<void> {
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
  await run("chmod", ["--recursive", "u=rwX,go=rX", tree]);
  await chmod(join(tree, SETTINGS), 0o600);
}

async function pack(format: PackageFormat, tree: string, file: string): Promise<void> {
  const recipe: Recipe = {
    name: "understudy",
    version,
    summary: description,
    description: ["Contains the console with its own Node and Postgres."],
    tree,
    isNative: true,
    requires: {
      deb: [`libc6 (>= ${GLIBC})`, "passwd", "init-system-helpers"],
      rpm: [`glibc >= ${GLIBC}`, "systemd", "util-linux"],
    },
    settings: [SETTINGS],
    // Packed and unpacked several times as fast as with xz.
    compression: ["zstd", 9],
  };
  if (format === "deb") {
    const kilobytes = (await run("du", ["--summarize", "--block-size=1K", tree])).stdout.split("\t")[0];
    const scripts = { postinst: part("postinst"), prerm: part("prerm"), postrm: part("postrm") };
    await packDeb({ ...recipe, scripts }, `${file}.new`, [`Installed-Size: ${kilobytes}`]);
  } else {
    const scripts = {
      preinst: part("rpm/preinst"),
      postinst: part("rpm/postinst"),
      prerm: part("rpm/prerm"),
    };
    const atEnd = await readFile(part("rpm/posttrans"), "utf8");
    await packRpm({ ...recipe, scripts, atEnd, release: "1" }, `${file}.new`);
  }
  await rename(`${file}.new`, file);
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
    ["console.env", SETTINGS, 0o600],
  ];
  for (const [name, target, mode] of files) {
    const path = join(tree, target);
    await mkdir(dirname(path), { recursive: true });
    await cp(part(name), path);
    await chmod(path, mode);
  }
}

// `npm run package`. Arguments limit it to those formats.
const asked = z.array(z.enum(packageFormats)).parse(process.argv.slice(2));
const names = {
  deb: `understudy_${version}_${await debianArchitecture()}.deb`,
  rpm: `understudy-${version}.${machine()}.rpm`,
};
await inWorkFolder(async (work) => {
  const tree = join(work, "tree");
  for (const format of asked.length > 0 ? asked : packageFormats) {
    const file = join(programFolder, "dist", names[format]);
    if (!(await isCurrent(file))) {
      if (!existsSync(tree)) await writeTree(tree, work);
      await pack(format, tree, file);
    }
    console.log(`package: ${file} (${((await stat(file)).size / 1_000_000).toFixed(0)} MB)`);
  }
});
