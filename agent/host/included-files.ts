import { readdir, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import picomatch from "picomatch";
import { ifMissing } from "@/common/if-missing";

/** The include directives of nginx, Apache, PostgreSQL, MariaDB, Redis, Samba, Dovecot, BIND and dhcpd. */
const INCLUDE =
  /(?:^|[;{}])\s*(!?include(?:optional|_?dir|_if_exists|_try)?)[\s=]+(?:"([^"]+)"|'([^']+)'|([^\s;]+))/gi;
/** What these directives read of their folder. */
const folderPatterns: Record<string, string> = { include_dir: "*.conf", "!includedir": "*.cnf" };

/** The files that one line of `file` includes, in order. `root` is the main file's folder, or Apache's ServerRoot. */
export async function includedFiles(line: string, file: string, root: string): Promise<string[]> {
  const files: string[][] = [];
  for (const [, directive = "", ...quotings] of line.replace(/^\s*(;|\/\/).*|#.*/, "").matchAll(INCLUDE)) {
    const pattern = join(quotings.join(""), folderPatterns[directive.toLowerCase()] ?? "");
    // Web servers resolve a relative path from the root, PostgreSQL and Dovecot from the including file.
    const fromRoot = await filesMatching(resolve(root, pattern));
    files.push(fromRoot.length > 0 ? fromRoot : await filesMatching(resolve(dirname(file), pattern)));
  }
  return files.flat();
}

async function filesMatching(pattern: string): Promise<string[]> {
  let paths = ["/"];
  for (const name of pattern.split("/"))
    paths = (await Promise.all(paths.map((folder) => entriesMatching(folder, name)))).flat();
  return (await Promise.all(paths.map(filesAt))).flat();
}

async function entriesMatching(folder: string, name: string): Promise<string[]> {
  if (!/[*?[]/.test(name)) return [join(folder, name)];
  const isMatch = picomatch(name);
  const entries = await readdir(folder).catch(ifMissing<string[]>([]));
  return entries.sort().flatMap((entry) => (isMatch(entry) ? join(folder, entry) : []));
}

/** Apache includes a folder with everything below it. Links to folders are followed only at the top, as they may form a loop. */
async function filesAt(path: string): Promise<string[]> {
  const stats = await stat(path).catch(ifMissing(null));
  if (!stats?.isDirectory()) return stats ? [path] : [];
  const below = (await readdir(path, { withFileTypes: true })).map((entry) =>
    entry.isDirectory() ? filesAt(join(path, entry.name)) : [join(path, entry.name)],
  );
  return (await Promise.all(below)).flat().sort();
}
