import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  type Entry,
  listAgentFiles,
  listClusterFiles,
  PROGRAMS,
  part,
  writeTree,
} from "@/agent/package/contents";
import { inWorkFolder } from "@/agent/package/formats/in-work-folder";
import { packDeb } from "@/agent/package/formats/pack-deb";
import { packRpm } from "@/agent/package/formats/pack-rpm";
import type { Recipe } from "@/agent/package/formats/recipe";
import type { PackageFormat } from "@/protocol/agent-package";

const PERL_MODULES = [
  "Fcntl",
  "File::Find",
  "IO::Select",
  "IO::Socket::IP",
  "POSIX",
  "Socket",
  "Text::ParseWords",
];
const requires = {
  deb: ["nodejs (>= 18) | understudy-node", "iproute2", "iputils-ping", "util-linux", "perl-base"],
  // Names that both EL and SUSE provide. EL's `nodejs` has an epoch, so even its version 10 would be `nodejs >= 18`.
  rpm: [
    "(nodejs(engine) >= 18 or understudy-node)",
    ...["iproute", "iputils", "util-linux", "/usr/bin/perl"],
    ...PERL_MODULES.map((name) => `perl(${name})`),
  ],
};

type About = Pick<Recipe, "name" | "summary" | "description" | "scripts">;

const agent: About = {
  name: "understudy-agent",
  summary: "agent of the Understudy console for high-availability clusters",
  description: [
    "Reports this server and its Corosync and Pacemaker to the console, and does what",
    "the console asks over mutual TLS.",
  ],
  scripts: {
    preinst: part("preinst"),
    postinst: part("postinst"),
    prerm: part("prerm"),
    postrm: part("postrm"),
  },
};

const resourceAgents: About = {
  name: "understudy-resource-agents",
  summary: "resource and fence agents of Understudy",
  description: ["What a cluster needs to run, fail over and protect its data without the console's agent."],
  scripts: { prerm: part("resource-agents.prerm"), postrm: part("postrm") },
};

/**
 * The file that the console hands out: all files, and the package that then takes over the cluster's (docs/internals/packages.md).
 * @throws MissingPacker
 */
export async function makePackage(format: PackageFormat, bundle: string, version: string): Promise<Buffer> {
  // Packages from before the split have no revision. If one were replaced too, dpkg would skip its files in a downgrade.
  const revised = `${version}-1`;
  const pack = (about: About, entries: Entry[], replaces: string) =>
    inWorkFolder(async (work) => {
      const [tree, file] = [join(work, "tree"), join(work, "package")];
      await writeTree(tree, entries);
      const recipe: Recipe = { ...about, version, tree, requires, compression: ["gzip", 6] };
      if (format === "deb") await packDeb({ ...recipe, version: revised }, file, [`Replaces: ${replaces}`]);
      else await packRpm({ ...recipe, atEnd: deleteLeftovers(entries) }, file);
      return readFile(file);
    });
  const ofCluster = await listClusterFiles(bundle, format);
  const content = await pack(resourceAgents, ofCluster, `${agent.name} (= ${revised})`);
  const carried = { path: `${PROGRAMS}/resource-agents.${format}`, content, mode: 0o644 };
  return pack(agent, [...ofCluster, ...(await listAgentFiles(format)), carried], resourceAgents.name);
}

/** An interrupted rpm leaves its temporary files, NAME;TRANSACTION. Pacemaker would list them as agents. */
function deleteLeftovers(entries: Entry[]): string {
  const folders = [...new Set(entries.map(({ path }) => dirname(path)))];
  return `find ${folders.join(" ")} -maxdepth 1 -path '*understudy*' -name '*;????????' -delete`;
}
