import { mkdir, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Repack } from "@/lab/stand-ins/repack";
import { buildStep, runIn, writeIn } from "@/lab/stand-ins/root";

/** Has the files and the spec of each RPM. Hosts see it too, and build updates from it. */
const SOURCES = "/opt/packages/sources";
const LEFT_OUT =
  /^(etc\/(init\.d|ufw)|usr\/include|usr\/share\/(doc|man|lintian|locale|python3))(\/|$)|\.la$/;

/** The command that builds RPMs as `folder/NAME.rpm`, without compression. */
export const rpmbuild = (names: readonly string[], release: number, folder: string): string[] => [
  ...["rpmbuild", "-bb", "--quiet", `--define=lab_release ${release}`, `--define=_rpmdir ${folder}`],
  ...["--define=_topdir /tmp/rpmbuild", "--define=_rpmfilename %%{NAME}.rpm"],
  ...["--define=_binary_payload w0.gzdio", "--define=_build_id_links none"],
  "--define=__spec_install_post %{nil}",
  ...names.map((name) => `${SOURCES}/${name}.spec`),
];

/** Writes what {@link rpmbuild} needs into a root that still has the Debian packages. */
export async function writeRpmSource(
  root: string,
  repack: Repack,
  tag: string,
  pacemaker: string,
): Promise<void> {
  const tree = `${SOURCES}/${repack.name}`;
  await mkdir(join(root, tree), { recursive: true });
  if (repack.files === "pacemaker-build")
    await copyFiles(repack, pacemaker, await readdir(pacemaker, { recursive: true }), join(root, tree));
  else if (repack.files !== "none")
    await copyFiles(repack, root, await installedPaths(root, repack.debian), join(root, tree));
  await addFiles(repack, join(root, tree));
  const status = await runIn(root, ["dpkg-query", "--status", repack.debian[0]]);
  const version = /^Version: (?:\d+:)?(\d+(?:\.\d+)*)/m.exec(status)?.[1];
  if (!version) throw new Error(`dpkg knows no version of ${repack.debian[0]}`);
  await writeIn(root, `${tree}.spec`, specOf(repack, version, tag, await fileLines(root, tree)));
}

async function addFiles({ written = {}, links = {} }: Repack, tree: string): Promise<void> {
  for (const [path, text] of Object.entries(written))
    await writeIn(tree, path, text, text.startsWith("#!") ? 0o755 : 0o644);
  for (const [path, target] of Object.entries(links)) {
    await mkdir(dirname(join(tree, path)), { recursive: true });
    await symlink(target, join(tree, path));
  }
}

async function installedPaths(root: string, packages: string[]): Promise<string[]> {
  const listed = await runIn(root, ["dpkg-query", "--listfiles", ...packages]);
  // These three are links to folders in /usr.
  return (listed.match(/(?<=^\/)\w.*/gm) ?? []).map((path) => path.replace(/^(lib|bin|sbin)\b/, "usr/$1"));
}

/** Copies the package's share of the paths, with /etc/sysconfig in place of /etc/default. */
async function copyFiles(
  { only, without, moved }: Repack,
  from: string,
  paths: string[],
  tree: string,
): Promise<void> {
  const chosen = [...new Set(paths)].filter(
    (path) => !LEFT_OUT.test(path) && (!only || path.match(only)) && !(without && path.match(without)),
  );
  const archive = `${tree}.tar`;
  const tar = ["tar", "--numeric-owner", `--file=${archive}`];
  await buildStep(
    [...tar, "--create", `--directory=${from}`, "--no-recursion", "--files-from=-"],
    chosen.join("\n"),
  );
  const moves = Object.entries({ ...moved, "etc/default": "etc/sysconfig" }).map(
    ([old, now]) => `--transform=s,^${old},${now},`,
  );
  await buildStep([...tar, "--extract", `--directory=${tree}`, ...moves]);
  await rm(archive);
  const units = await buildStep(["find", tree, "-type", "f", "-name", "*.service"]);
  for (const unit of units.split("\n").filter(Boolean)) {
    await writeFile(unit, (await readFile(unit, "utf8")).replaceAll("/etc/default/", "/etc/sysconfig/"));
  }
}

/** The lines of `%files`. rpm makes ordinary folders by itself. */
async function fileLines(root: string, tree: string): Promise<string[]> {
  const line = (marks: string) => ["-printf", `${marks} %%attr(%m,%u,%g) /%P\n`];
  const special = ["(", "-empty", "-o", "!", "-group", "root", "-o", "!", "-user", "root", ")"];
  const found = await runIn(root, [
    ...["find", tree, "-mindepth", "1", "-type", "l", "-printf", "/%P\n"],
    ...["-o", "-type", "d", ...special, ...line("%%dir")],
    ...["-o", "-type", "f", "-path", `${tree}/etc/*`, ...line("%%config(noreplace)")],
    ...["-o", "-type", "f", ...line("")],
  ]);
  return found.split("\n").filter(Boolean);
}

function specOf(repack: Repack, version: string, tag: string, files: string[]): string {
  const { name, epoch, requires = [], provides = [] } = repack;
  return [
    ...[`Name: ${name}`, `Version: ${version}`, `Release: %{lab_release}.${tag}`],
    ...(epoch ? [`Epoch: ${epoch}`] : []),
    ...[
      `Summary: Stand-in for ${name}`,
      "License: as in Debian",
      "Vendor: Understudy lab",
      "AutoReqProv: no",
    ],
    ...requires.map((required) => `Requires: ${required}`),
    ...provides.map((provided) => `Provides: ${provided}`),
    ...["%description", `Made from Debian's ${repack.debian.join(" and ")}.`],
    ...["%install", "mkdir -p %{buildroot}", `cp -a ${SOURCES}/${name}/. %{buildroot}`],
    ...scriptsOf(repack, files.join("\n")),
    ...["%files", ...files, ""],
  ].join("\n");
}

/** Unlike Debian's, they neither enable nor start a service. */
function scriptsOf({ account, restarts }: Repack, files: string): string[] {
  const ifBooted = (line: string) => `[ ! -d /run/systemd/system ] || ${line}`;
  const tmpfiles = files.match(/\/usr\/lib\/tmpfiles\.d\/.+/g);
  const scripts = {
    "%pre": [
      account && `groupadd --force --system ${account.group}`,
      account &&
        `getent passwd ${account.user} >/dev/null || useradd --system --gid ${account.group} ${account.user}`,
    ],
    "%post": [
      account?.folder && `chown ${account.user}:${account.group} ${account.folder}`,
      files.includes("/usr/lib64/") && "ldconfig",
      tmpfiles && ifBooted(`systemd-tmpfiles --create ${tmpfiles.join(" ")}`),
      files.includes("/systemd/system/") && ifBooted("systemctl daemon-reload"),
    ],
    "%postun": [restarts && ifBooted(`[ "$1" = 0 ] || systemctl try-restart ${restarts}`)],
  };
  return Object.entries(scripts).flatMap(([section, lines]) => {
    const script = lines.filter(Boolean).join("\n");
    return script ? [section, script] : [];
  });
}
