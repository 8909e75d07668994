import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { writeXml } from "@/compiler/xml-document/write-xml";
import { assignments, type Command, command, joined } from "@/features/equivalent-commands/compiler/command";
import {
  attributesOf,
  byXml,
  changedValues,
  childrenNamed,
  compactXml,
  idOf,
  isPlainSet,
  type Values,
  valuesIn,
} from "@/features/equivalent-commands/compiler/elements";
import { sh } from "@/protocol/shell-line";

const sets = ["instance_attributes", "meta_attributes", "utilization"];

export const membersIn = (parent: XmlElement | undefined): XmlElement[] =>
  childrenNamed(parent, "primitive", "group", "clone", "master", "bundle", "template");

export const isFencing = ({ attributes }: XmlElement): boolean => attributes.get("class") === "stonith";

const operationsIn = (resource: XmlElement): XmlElement[] =>
  childrenNamed(resource, "operations").flatMap(childElements);

/** Whether both tools have words for all of a resource's own settings. */
export const isPlainResource = (resource: XmlElement): boolean =>
  ["primitive", "group", "clone"].includes(resource.name) &&
  !resource.attributes.has("template") &&
  (resource.name === "primitive" || childrenNamed(resource, "instance_attributes").length === 0) &&
  sets.every((set) => childrenNamed(resource, set).length <= 1) &&
  childrenNamed(resource, ...sets).every(isPlainSet) &&
  operationsIn(resource)
    .flatMap(childElements)
    .every((set) => set.name === "instance_attributes" && isPlainSet(set));

const after = (keyword: string, values: Values): string[] =>
  Object.keys(values).length > 0 ? [keyword, ...assignments(values)] : [];

/** Name and interval, which identify an operation, come first. */
function operationWords(operation: XmlElement): string[] {
  const { name = "", interval = "0s", ...rest } = attributesOf(operation);
  return [name, ...assignments({ interval, ...rest, ...valuesIn(operation, "instance_attributes") })];
}

const agentOf = ({ attributes }: XmlElement): string =>
  ["class", "provider", "type"].flatMap((name) => attributes.get(name) ?? []).join(":");

/** Without its description. Its members exist already. */
export function createResource(resource: XmlElement): Command {
  const id = idOf(resource);
  const meta = after("meta", valuesIn(resource, "meta_attributes"));
  const members = membersIn(resource).map(idOf);
  if (resource.name === "clone")
    return command(
      sh`pcs resource clone ${members} ${id} ${meta}`,
      sh`crm configure clone ${id} ${members} ${meta}`,
    );
  if (resource.name === "group")
    return command(
      [
        sh`pcs resource group add ${id} ${members}`,
        ...(meta.length > 0 ? [sh`pcs resource meta ${id} ${meta.slice(1)}`] : []),
      ],
      sh`crm configure group ${id} ${members} ${meta}`,
    );
  const parameters = after("params", valuesIn(resource, "instance_attributes"));
  const operations = operationsIn(resource).flatMap((each) => ["op", ...operationWords(each)]);
  const settings = [...parameters.slice(1), ...meta, ...operations];
  return joined([
    command(
      isFencing(resource)
        ? sh`pcs stonith create ${id} ${resource.attributes.get("type") ?? ""} ${settings}`
        : sh`pcs resource create ${id} ${agentOf(resource)} ${settings} --no-default-ops`,
      sh`crm --force configure primitive ${id} ${agentOf(resource)} ${parameters} ${meta} ${operations}`,
    ),
    setValues(resource, "utilization", "utilization", valuesIn(resource, "utilization")),
  ]);
}

/** pcs 0.11 has no command for a description. */
export const describeResource = (resource: XmlElement): Command => {
  const attributes = Object.entries({
    id: idOf(resource),
    description: resource.attributes.get("description") ?? "",
  });
  return command(
    sh`cibadmin --modify --scope resources --xml-text ${writeXml({ name: resource.name, attributes, content: [] })}`,
  );
};

/** Changes a resource's own settings, but not its members. */
export function updateResource(old: XmlElement, next: XmlElement): Command[] {
  const own = (resource: XmlElement) =>
    JSON.stringify([
      attributesOf(resource),
      childElements(resource)
        .filter((each) => !membersIn(resource).includes(each))
        .map(compactXml),
    ]);
  if (own(old) === own(next)) return [];
  if (!isPlainResource(old) || !isPlainResource(next) || agentOf(old) !== agentOf(next))
    return [byXml("replace", "resources", next)];
  const changed = (set: string) => changedValues(valuesIn(old, set), valuesIn(next, set));
  return [
    setValues(next, "update", "param", changed("instance_attributes")),
    setValues(next, "meta", "meta", changed("meta_attributes")),
    setValues(next, "utilization", "utilization", changed("utilization")),
    ...(old.attributes.get("description") === next.attributes.get("description")
      ? []
      : [describeResource(next)]),
    ...updateOperations(old, next),
  ];
}

function setValues(resource: XmlElement, pcsVerb: string, crmVerb: string, values: Values): Command {
  const id = idOf(resource);
  const crm = Object.entries(values).map(([name, value]) =>
    value === ""
      ? sh`crm resource ${crmVerb} ${id} delete ${name}`
      : sh`crm resource ${crmVerb} ${id} set ${name} ${value}`,
  );
  return command(
    crm.length === 0
      ? []
      : sh`pcs ${isFencing(resource) ? "stonith" : "resource"} ${pcsVerb} ${id} ${assignments(values)}`,
    crm,
  );
}

/** crm changes the operations of a resource only in an editor. */
function updateOperations(old: XmlElement, next: XmlElement): Command[] {
  const onlyIn = (one: XmlElement, other: XmlElement) => {
    const known = operationsIn(other).map((each) => operationWords(each).join());
    return operationsIn(one)
      .map(operationWords)
      .filter((words) => !known.includes(words.join()));
  };
  const pcs = [
    ...onlyIn(old, next).map(
      (words) => sh`pcs resource op remove ${idOf(next)} ${words.filter((word) => !word.startsWith("OCF_"))}`,
    ),
    ...onlyIn(next, old).map((words) => sh`pcs resource op add ${idOf(next)} ${words}`),
  ];
  return pcs.length === 0 ? [] : [command(pcs, byXml("replace", "resources", next).crm)];
}
