import { cpSync, existsSync } from "node:fs";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join, relative } from "node:path";
import { external } from "@/server/build/bundles";

interface Trace {
  fileList: Set<string>;
  esmFileList: Set<string>;
}
/** The tracer of `next build`. Next does not export it, but is always installed in exactly one version. */
const { nodeFileTrace } = createRequire(import.meta.url)("next/dist/compiled/@vercel/nft") as {
  nodeFileTrace(
    files: string[],
    options: { base: string; processCwd: string; mixedModules: boolean; ignore: string[] },
  ): Promise<Trace>;
};

/** Next loads these for builds, development and resizing images only. */
const unused = [
  "**/next/dist/{build/swc,build/webpack,compiled/webpack,compiled/babel,server/dev,client/dev}/**",
  "**/node_modules/{@img,@next,@swc,caniuse-lite,esbuild,lightningcss,sharp,typescript,webpack}/**",
  "**/*.{d.ts,map}",
];

/** Next looks for these when it reads its configuration, but does not load them. */
const onlyFound = ["webpack", "@babel/runtime/package.json"].map((name) =>
  join("node_modules/next/dist/compiled", name),
);

/** Copies the files of `node_modules` that the built console loads, with their licences. */
export async function copyTracedPackages(folder: string, target: string): Promise<void> {
  const programs = ["server.mjs", "commands.mjs"].map((name) => join(folder, "dist", name));
  const options = { base: folder, processCwd: folder, mixedModules: true, ignore: unused };
  // Tracing the bundles themselves takes minutes.
  const imports = join(folder, "dist/external-imports.mjs");
  await writeFile(imports, (await Promise.all(programs.map(externalImports))).flat().join("\n"));
  const { fileList, esmFileList } = await nodeFileTrace([imports], options);
  const screens = join(folder, ".next");
  const { files } = JSON.parse(await readFile(join(screens, "next-server.js.nft.json"), "utf8")) as {
    files: string[];
  };
  const traced = new Set([...fileList, ...esmFileList]);
  for (const file of files) traced.add(relative(folder, join(screens, file)));
  const packaged = [...traced].filter(
    (file) => file.startsWith("node_modules/") && !/^node_modules\/(sharp|@img)\//.test(file),
  );
  for (const file of [...packaged, ...onlyFound])
    cpSync(join(folder, file), join(target, file), { recursive: true });
  const bundled = (await Promise.all(programs.map(bundledFiles))).flat();
  for (const name of new Set([...packaged, ...bundled].map(packageOf)))
    await copyLicence(join(folder, name), join(target, name));
}

/** One statement for each module that a program loads from `node_modules`. */
async function externalImports(program: string): Promise<string[]> {
  // esbuild continues long strings on the next line.
  const source = (await readFile(program, "utf8")).replaceAll("\\\n", "");
  return [...source.matchAll(/(from|import|require)[\s(]*"([^"]+)"/g)]
    .filter(([, , path]) => external.some((name) => `${path}/`.startsWith(`${name}/`)))
    .map(([, how, path]) => (how === "require" ? `require("${path}");` : `import "${path}";`));
}

/** The files of `node_modules` that a program in `dist` contains. */
async function bundledFiles(program: string): Promise<string[]> {
  const { sources } = JSON.parse(await readFile(`${program}.map`, "utf8")) as { sources: string[] };
  return sources.map((source) => join("dist", source)).filter((file) => file.startsWith("node_modules/"));
}

/** `node_modules/@scope/name` of a file in it; the innermost for nested packages. */
function packageOf(file: string): string {
  const found = /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file);
  return found?.[1] ?? file;
}

async function copyLicence(from: string, to: string): Promise<void> {
  // Source maps also name packages that were bundled into another one.
  if (!existsSync(from)) return;
  const names = await readdir(from);
  for (const name of names.filter((each) => /^(licen[cs]e|copying|notice)/i.test(each)))
    await cp(join(from, name), join(to, name), { recursive: true });
}
