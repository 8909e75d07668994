import { readdir, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { keptWhileSame } from "@/agent/host/kept";
import { ifMissing } from "@/common/if-missing";

const ENABLED = "/etc/systemd/system";
/** Generators enable init scripts and Debian's PostgreSQL instances. */
const GENERATED = ["/run/systemd/generator", "/run/systemd/generator.late"];

/** Reads systemd's links, because `systemctl list-unit-files` opens every unit file. */
export const readBootServices = keptWhileSame(
  ["/run/systemd", `${ENABLED}/multi-user.target.wants`],
  async () => {
    const folders = await entriesIn([ENABLED, ...GENERATED], /\.(wants|requires)$/);
    const links = await entriesIn(folders, /\.service$/);
    const linked = new Set(links.map((link) => basename(link)));
    const wanted = links.filter((link) => {
      const by = basename(dirname(link)).replace(/\.\w+$/, "");
      return !by.endsWith(".service") || linked.has(by);
    });
    const names = await Promise.all(
      wanted.map(async (link) => ((await canStart(link)) ? [basename(link, ".service")] : [])),
    );
    return [...new Set(names.flat())].sort();
  },
);

async function entriesIn(folders: readonly string[], pattern: RegExp): Promise<string[]> {
  const entries = folders.map(async (folder) =>
    (await readdir(folder).catch(ifMissing<string[]>([]))).map((name) => join(folder, name)),
  );
  return (await Promise.all(entries)).flat().filter((path) => pattern.test(path));
}

/** The link stays when its package is removed, and when the unit is masked by a link to /dev/null. */
async function canStart(link: string): Promise<boolean> {
  const unit = await stat(join(ENABLED, basename(link))).catch(() => stat(link).catch(ifMissing(null)));
  return unit?.isFile() ?? false;
}
