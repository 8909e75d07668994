import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { writeXml } from "@/compiler/xml-document/write-xml";
import { type Command, command } from "@/features/equivalent-commands/compiler/command";
import { sh } from "@/protocol/shell-line";

export type Values = Record<string, string>;

export const idOf = ({ attributes }: XmlElement): string => attributes.get("id") ?? "";

export const childrenNamed = (parent: XmlElement | undefined, ...names: string[]): XmlElement[] =>
  parent ? childElements(parent).filter(({ name }) => names.includes(name)) : [];

export const attributesOf = ({ attributes }: XmlElement): Values =>
  Object.fromEntries([...attributes].filter(([name]) => name !== "id"));

/** crm parses its arguments again, and an empty value deletes the name in pcs. */
export const isPlainValue = (value: string | undefined): boolean =>
  /^[^"'\\\n\r\t$#=-][^"'\\\n\r\t$#]*$|^-\w+$/.test(value ?? "");

/** A set of names and values without rules, scores and references. */
export const isPlainSet = (set: XmlElement): boolean =>
  Object.keys(attributesOf(set)).length === 0 &&
  childElements(set).every(
    ({ name, attributes }) => name === "nvpair" && isPlainValue(attributes.get("value")),
  );

export const valuesIn = (parent: XmlElement | undefined, set: string): Values =>
  Object.fromEntries(
    childrenNamed(parent, set)
      .flatMap((each) => childrenNamed(each, "nvpair"))
      .map(({ attributes }) => [attributes.get("name"), attributes.get("value") ?? ""]),
  );

/** Changed values; a removed one is empty. */
export const changedValues = (before: Values, after: Values): Values =>
  Object.fromEntries(
    Object.keys({ ...before, ...after })
      .filter((name) => before[name] !== after[name])
      .map((name) => [name, after[name] ?? ""]),
  );

export const compactXml = ({ source }: XmlElement): string => source.replace(/>\s+</g, "><");

/** For elements that the tools have no common words for. */
export const byXml = (
  action: "create" | "replace" | "delete",
  section: string,
  element: XmlElement,
): Command => {
  const xml =
    action === "delete"
      ? writeXml({ name: element.name, attributes: [["id", idOf(element)]], content: [] })
      : compactXml(element);
  return command(sh`cibadmin --${action} --scope ${section} --xml-text ${xml}`);
};

/** Elements of a section that the other one lacks, or has in another form. */
export const onlyIn = (section: XmlElement, other: XmlElement): XmlElement[] =>
  childElements(section).filter(({ source }) => !other.content.some((each) => each.source === source));
