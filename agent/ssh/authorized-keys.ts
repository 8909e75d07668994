/** The file with exactly these keys for a link. Each can run only rsync, and only in the folder. Other lines stay. */
export function withLinkKeys(file: string, link: string, folder: string, keys: readonly string[]): string {
  const mark = ` understudy-${link}`;
  const others = (file === "" ? [] : file.replace(/\n$/, "").split("\n")).filter(
    (line) => !line.endsWith(mark),
  );
  const own = keys.map((key) => `restrict,command="/usr/bin/rrsync ${folder}" ${key}${mark}`);
  return [...others, ...own].map((line) => `${line}\n`).join("");
}
