import { createHash } from "node:crypto";
import { copyFile, readdir, readFile, readlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inWorkFolder } from "@/agent/package/formats/in-work-folder";
import type { Recipe } from "@/agent/package/formats/recipe";
import { runPacker } from "@/agent/package/formats/run-packer";

/** rpm passes the number of installed versions, which becomes dpkg's arguments. */
const SCRIPTS = [
  ["%pre", "preinst", 'if [ "$1" = 1 ]; then set -- install; else set -- upgrade; fi'],
  ["%post", "postinst", 'if [ "$1" = 1 ]; then set -- configure; else set -- configure previous; fi'],
  ["%preun", "prerm", 'if [ "$1" = 0 ]; then set -- remove; else set -- upgrade; fi'],
  ["%postun", "postrm", 'if [ "$1" = 0 ]; then set -- remove; else set -- upgrade; fi'],
] as const;
const PAYLOADS = { gzip: "gzdio", xz: "xzdio", zstd: "zstdio" };

interface RpmRecipe extends Recipe {
  /** Default: the project's. */
  licence?: string;
  /** Default: a hash of the contents, because rpm 4.14 does not erase an installed package with the same version and release. */
  release?: string;
  /** Shell commands that run after the whole transaction. */
  atEnd?: string;
}

/** @throws MissingPacker */
export const packRpm = (recipe: RpmRecipe, file: string): Promise<void> =>
  inWorkFolder(async (work) => {
    const spec = await specOf(recipe);
    const release = recipe.release ?? `1.${(await hashOf(recipe.tree, spec)).slice(0, 16)}`;
    const specFile = join(work, "package.spec");
    await writeFile(specFile, `Release: ${release}\n${spec}`);
    const [method, level] = recipe.compression;
    const macros = {
      tree: recipe.tree,
      _topdir: work,
      _tmppath: work,
      _rpmdir: work,
      _dbpath: work,
      _rpmfilename: "package.rpm",
      _buildhost: "localhost",
      _binary_payload: `w${level}.${PAYLOADS[method]}`,
      _binary_filedigest_algorithm: 8, // SHA-256
      __os_install_post: "%{nil}", // The files stay as they are.
      _build_id_links: "none", // The console and understudy-node have the same programs, so their links would conflict.
      use_source_date_epoch_as_buildtime: 1,
      clamp_mtime_to_source_date_epoch: 1,
    };
    const defines = Object.entries(macros).flatMap(([name, value]) => ["--define", `${name} ${value}`]);
    await runPacker("rpmbuild", ["-bb", "--quiet", "--nodeps", ...defines, specFile]);
    await copyFile(join(work, "package.rpm"), file);
  });

async function hashOf(folder: string, start = ""): Promise<string> {
  const hash = createHash("sha256").update(start);
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    hash.update(entry.name);
    if (entry.isDirectory()) hash.update(await hashOf(path));
    else hash.update(entry.isSymbolicLink() ? await readlink(path) : await readFile(path));
  }
  return hash.digest("hex");
}

/** The files, and as a whole the folders with the project's name. Other folders belong to the system. */
async function listOwned(tree: string, folder: string): Promise<string[]> {
  const owned = (await readdir(join(tree, folder), { withFileTypes: true })).map((entry) => {
    const path = join(folder, entry.name);
    const isOwned = !entry.isDirectory() || (entry.name === "understudy" && folder !== "/etc");
    return isOwned ? [path] : listOwned(tree, path);
  });
  return (await Promise.all(owned)).flat();
}

async function specOf(recipe: RpmRecipe): Promise<string> {
  const scripts = SCRIPTS.map(async ([section, name, setArguments]) => {
    const source = recipe.scripts?.[name];
    return source ? [section, setArguments, (await readFile(source, "utf8")).replaceAll("%", "%%")] : [];
  });
  return [
    `Name: ${recipe.name}`,
    `Version: ${recipe.version.replaceAll("-", "~")}`,
    `Summary: ${recipe.summary}`,
    `License: ${recipe.licence ?? "AGPL-3.0-or-later"}`,
    ...(recipe.isNative ? [] : ["BuildArch: noarch"]),
    "AutoReqProv: no",
    `Requires: ${recipe.requires.rpm.join(", ")}`,
    "%description",
    ...recipe.description,
    "%install",
    'mkdir -p "%{buildroot}" && cp -a "%{tree}/." "%{buildroot}"',
    ...(await Promise.all(scripts)).flat(),
    ...(recipe.atEnd ? ["%posttrans", recipe.atEnd] : []),
    "%files",
    "%defattr(-,root,root,755)",
    ...(await listOwned(recipe.tree, "/")).map((path) =>
      recipe.settings?.includes(path) ? `%config(noreplace) ${path}` : path,
    ),
    "",
  ].join("\n");
}
