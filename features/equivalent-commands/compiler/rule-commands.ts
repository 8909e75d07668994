import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { type Command, command } from "@/features/equivalent-commands/compiler/command";
import { attributesOf, byXml, compactXml, idOf } from "@/features/equivalent-commands/compiler/elements";
import { sh } from "@/protocol/shell-line";

/** Removes a constraint, a tag or another element of a section. */
export function removeElement(section: string, element: XmlElement): Command {
  const id = idOf(element);
  const noun = { constraints: "constraint", tags: "tag" }[section];
  return noun
    ? command(sh`pcs ${noun} delete ${id}`, sh`crm configure delete ${id}`)
    : byXml("delete", "configuration", element);
}

export function addElement(section: XmlElement, element: XmlElement): Command {
  // With its section, which the CIB may not have yet.
  const xml = `<${section.name}>${compactXml(element)}</${section.name}>`;
  const asXml = command(sh`cibadmin --modify --allow-create --scope configuration --xml-text ${xml}`);
  const words = inWords(element) ?? asXml;
  // pcs would delete other location constraints of the same resource and node.
  const isAlike = ({ attributes }: XmlElement) =>
    ["rsc", "node"].every(
      (name) => attributes.has(name) && attributes.get(name) === element.attributes.get(name),
    );
  return childElements(section).filter(isAlike).length > 1 ? command(asXml.pcs, words.crm) : words;
}

function inWords(element: XmlElement): Command | null {
  const id = idOf(element);
  const children = childElements(element).map(idOf);
  if (element.name === "tag")
    return command(sh`pcs tag create ${id} ${children}`, sh`crm configure tag ${id} ${children}`);
  if (children.length > 0) return null;
  const values = attributesOf(element);
  const {
    rsc = "",
    node = "",
    score = "INFINITY",
    first = "",
    then = "",
    kind = "Mandatory",
    "with-rsc": other = "",
  } = values;
  const is = (name: string, ...known: string[]) =>
    element.name === name && Object.keys(values).every((each) => known.includes(each));
  const optional = (name: string) => (values[name] ? [values[name]] : []);
  const withSuffix = (resource: string, name: string) => [resource, ...optional(name)].join(":");
  const endOfOptions = score.startsWith("-") ? ["--"] : [];
  if (is("rsc_location", "rsc", "node", "score"))
    return command(
      sh`pcs ${endOfOptions} constraint location add ${id} ${rsc} ${node} ${score}`,
      sh`crm configure location ${id} ${rsc} ${score}: ${node}`,
    );
  if (is("rsc_colocation", "rsc", "with-rsc", "score", "rsc-role", "with-rsc-role"))
    return command(
      sh`pcs ${endOfOptions} constraint colocation add ${optional("rsc-role")} ${rsc} with ${optional("with-rsc-role")} ${other} ${score} id=${id}`,
      sh`crm configure colocation ${id} ${score}: ${withSuffix(rsc, "rsc-role")} ${withSuffix(other, "with-rsc-role")}`,
    );
  if (is("rsc_order", "first", "then", "kind", "first-action", "then-action"))
    return command(
      sh`pcs constraint order ${optional("first-action")} ${first} then ${values["then-action"] ?? optional("first-action")} ${then} kind=${kind} id=${id}`,
      sh`crm configure order ${id} ${kind}: ${withSuffix(first, "first-action")} ${withSuffix(then, "then-action")}`,
    );
  return null;
}
