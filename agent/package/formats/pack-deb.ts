import { chmod, copyFile, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Recipe } from "@/agent/package/formats/recipe";
import { runPacker } from "@/agent/package/formats/run-packer";

export const debianArchitecture = async (): Promise<string> =>
  (await runPacker("dpkg", ["--print-architecture"])).trim();

/** `fields`: more lines of the control file. @throws MissingPacker */
export async function packDeb(recipe: Recipe, file: string, fields: string[] = []): Promise<void> {
  const { tree, settings } = recipe;
  const control = [
    `Package: ${recipe.name}`,
    `Version: ${recipe.version}`,
    `Architecture: ${recipe.isNative ? await debianArchitecture() : "all"}`,
    "Section: admin",
    "Priority: optional",
    "Maintainer: Understudy <understudy@localhost>",
    `Depends: ${recipe.requires.deb.join(", ")}`,
    ...fields,
    `Description: ${recipe.summary}`,
    ...recipe.description.map((line) => ` ${line}`),
    "",
  ];
  const folder = join(tree, "DEBIAN");
  await mkdir(folder);
  await chmod(folder, 0o755);
  await writeFile(join(folder, "control"), control.join("\n"));
  if (settings) await writeFile(join(folder, "conffiles"), `${settings.join("\n")}\n`);
  for (const [name, source] of Object.entries(recipe.scripts ?? {})) {
    await copyFile(source, join(folder, name));
    await chmod(join(folder, name), 0o755);
  }
  const [method, level] = recipe.compression;
  await runPacker("dpkg-deb", ["--root-owner-group", `-Z${method}`, `-z${level}`, "--build", tree, file]);
  await rm(folder, { recursive: true });
}
