import type { TextPosition } from "@/compiler/text-position";
import { problemError } from "@/protocol/phrase";

/** A section of corosync.conf, or the whole file (name ""). Names may repeat, and their order matters: `node`. */
export interface ConfSection {
  name: string;
  entries: (ConfEntry | ConfSection)[];
  /** Where its name was read; missing in sections that were made here. */
  at?: TextPosition;
}
export interface ConfEntry {
  key: string;
  value: string;
  /** Where its value was read. */
  at?: TextPosition;
}

export const isSection = (entry: ConfEntry | ConfSection): entry is ConfSection => "entries" in entry;

/**
 * The file as Corosync reads it: without comments, keys may be outside of sections, and top-level sections with the same name
 * are merged. @throws ProblemError `corosync-conf.malformed` | `corosync-conf.not-closed`
 */
export function readSections(text: string): ConfSection {
  const root: ConfSection = { name: "", entries: [] };
  const open = [root];
  for (const [index, raw] of text.split("\n").entries()) {
    const line = raw.trim();
    const inside = open.at(-1) ?? root;
    if (line === "" || line.startsWith("#")) continue;
    /** The position of a rest of this line. */
    const at = (rest: string) => ({ line: index + 1, column: raw.trimEnd().length - rest.length + 1 });
    // In Corosync's order: a brace makes a section of any line, also of `totem: {`.
    if (line.includes("{")) {
      const [head, rest] = splitAt(line, "{");
      const name = splitAt(`${head}:`, ":")[0];
      if (name === "" || rest !== "") throw malformed(at(rest || line));
      const section: ConfSection = { name, entries: [], at: at(line) };
      inside.entries.push(section);
      open.push(section);
    } else if (line.includes(":")) {
      const [key, value] = splitAt(line, ":");
      inside.entries.push({ key, value, at: at(value) });
    } else if (line === "}" && open.length > 1) open.pop();
    else throw malformed(at(line));
  }
  const { name, at } = open.at(-1) ?? root;
  if (at) throw problemError({ code: "corosync-conf.not-closed", params: { ...at, section: name } });
  return { ...root, entries: oneOfEachName(root.entries) };
}

function splitAt(line: string, sign: string): [before: string, after: string] {
  const index = line.indexOf(sign);
  return [line.slice(0, index).trim(), line.slice(index + 1).trim()];
}

function oneOfEachName(entries: ConfSection["entries"]): ConfSection["entries"] {
  const sections = new Map<string, ConfSection>();
  return entries.flatMap((entry) => {
    const first = isSection(entry) && sections.get(entry.name);
    if (first) first.entries.push(...entry.entries);
    else if (isSection(entry)) sections.set(entry.name, entry);
    return first ? [] : [entry];
  });
}

/** The file's text, indented by four blanks a level. */
export function writeSections(section: ConfSection, depth = 0): string {
  const indent = "    ".repeat(depth);
  return section.entries
    .map((entry) =>
      isSection(entry)
        ? `${indent}${entry.name} {\n${writeSections(entry, depth + 1)}${indent}}\n`
        : `${indent}${entry.key}: ${entry.value}\n`,
    )
    .join("");
}

/** Whether two files say the same, whatever their blanks and comments. @throws ProblemError `corosync-conf.malformed` */
export const sameConf = (one: string, other: string): boolean =>
  writeSections(readSections(one)) === writeSections(readSections(other));

export const sectionsNamed = (section: ConfSection | undefined, name: string): ConfSection[] =>
  (section?.entries ?? []).filter((entry): entry is ConfSection => isSection(entry) && entry.name === name);

/** The last value counts, as for Corosync. */
export const entryIn = (section: ConfSection | undefined, key: string): ConfEntry | undefined =>
  (section?.entries ?? [])
    .filter((entry): entry is ConfEntry => !isSection(entry) && entry.key === key)
    .at(-1);

export const valueIn = (section: ConfSection | undefined, key: string): string | undefined =>
  entryIn(section, key)?.value;

/** For options that are numbers, and off by default. */
export const isOnIn = (section: ConfSection | undefined, key: string): boolean =>
  Number(valueIn(section, key) ?? 0) !== 0;

export const nodeSections = (conf: ConfSection): ConfSection[] =>
  sectionsNamed(conf, "nodelist").flatMap((list) => sectionsNamed(list, "node"));

const malformed = (at: TextPosition) => problemError({ code: "corosync-conf.malformed", params: { ...at } });
