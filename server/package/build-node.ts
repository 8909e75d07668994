import { execFile } from "node:child_process";
import { cp, mkdir, rename } from "node:fs/promises";
import { machine } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { inWorkFolder } from "@/agent/package/formats/in-work-folder";
import { debianArchitecture, packDeb } from "@/agent/package/formats/pack-deb";
import { packRpm } from "@/agent/package/formats/pack-rpm";
import type { Recipe } from "@/agent/package/formats/recipe";
import { packageFormats } from "@/protocol/agent-package";
import { INSTALLED_AS, NODE_DOWNLOADS } from "@/server/package/places";
import { GLIBC, installNode } from "@/server/package/runtime";
import { programFolder } from "@/server/program-folder";

// `npm run package:node [OUT]`: Node for servers whose distribution has none that runs the agent.

const run = promisify(execFile);
const NODE_FOLDER = "/usr/lib/understudy/node";
const LICENCE = "MIT and others";
const out = resolve(process.argv[2] ?? join(programFolder, "dist"));
const downloads = join(out, NODE_DOWNLOADS);

async function pack(recipe: Recipe, deb: string, rpm: string): Promise<void> {
  await run("chmod", ["--recursive", "u=rwX,go=rX", recipe.tree]);
  await packDeb(recipe, `${deb}.new`);
  await packRpm({ ...recipe, licence: LICENCE }, `${rpm}.new`);
  for (const file of [deb, rpm]) await rename(`${file}.new`, file);
}

/** Returns Node's version. */
async function packForServers(work: string): Promise<string> {
  const tree = join(work, "tree");
  await installNode(join(tree, NODE_FOLDER), NODE_FOLDER, work);
  const { stdout } = await run(join(tree, NODE_FOLDER, "bin/node"), ["--print", "process.versions.node"]);
  const recipe: Recipe = {
    name: "understudy-node",
    version: stdout.trim(),
    summary: "Node.js for the Understudy agent",
    description: [`The system's own Node is not affected. The licences are in ${NODE_FOLDER}/licences.`],
    tree,
    isNative: true,
    requires: { deb: [`libc6 (>= ${GLIBC})`], rpm: [`glibc >= ${GLIBC}`] },
    scripts: { prerm: join(programFolder, "server/package/files/node-prerm") },
    compression: ["gzip", 6],
  };
  await mkdir(downloads, { recursive: true });
  await pack(recipe, join(downloads, `${machine()}.deb`), join(downloads, `${machine()}.rpm`));
  return recipe.version;
}

/** Separate from the console's package, whose size it would more than double. */
async function packForConsole(tree: string, version: string): Promise<void> {
  for (const file of packageFormats.map((format) => `${machine()}.${format}`))
    await cp(join(downloads, file), join(tree, INSTALLED_AS, "dist", NODE_DOWNLOADS, file));
  const name = "understudy-node-downloads";
  const recipe: Recipe = {
    name,
    version,
    summary: "Node.js packages that the Understudy console hands out",
    description: ["Servers download them if their distribution's Node is too old for the agent."],
    tree,
    isNative: true,
    requires: { deb: ["understudy"], rpm: ["understudy"] },
    compression: ["zstd", 1],
  };
  const deb = join(out, `${name}_${version}_${await debianArchitecture()}.deb`);
  const rpm = join(out, `${name}-${version}.${machine()}.rpm`);
  await pack(recipe, deb, rpm);
  console.log(`package: ${deb}\npackage: ${rpm}`);
}

const version = await inWorkFolder(packForServers);
await inWorkFolder((work) => packForConsole(join(work, "tree"), version));
