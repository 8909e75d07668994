import { withUtilization } from "@/agent/pacemaker/node-utilization";
import { isTemporaryConstraint } from "@/compiler/temporary-constraints";
import { readXml } from "@/compiler/xml-document/read-xml";
import { childElements, type XmlContent, type XmlElement } from "@/compiler/xml-document/tree";
import { type WrittenElement, writeXml } from "@/compiler/xml-document/write-xml";
import { sectionNameSchema } from "@/protocol/configuration-element";
import { problemError } from "@/protocol/phrase";

/** Sections of <configuration> the console owns; `nodes` is Pacemaker's own. */
const ownedSections: readonly string[] = sectionNameSchema.options;

/**
 * The whole live CIB with some of its sections replaced; `nodes`, `status` and everything else stay to the letter,
 * comments too, except for the nodes' capacities.
 * Constraints that keep old data from being used stay as long as their resource does. A section that is empty and was not there is not added.
 * @throws ProblemError `cib.not-a-configuration` | `cib.foreign-section` | `cib.not-a-cib` | `xml.not-well-formed`
 */
export function replaceSections(live: string, wanted: string): string {
  const cib = readXml(live);
  const sections = sectionsOf(readXml(wanted));
  const configuration = childElements(cib).find(({ name }) => name === "configuration");
  if (!configuration) {
    throw problemError({ code: "cib.not-a-cib" });
  }
  const present = new Set(childElements(configuration).map(({ name }) => name));
  const options = sections.get("crm_config");
  const resources = {
    before: childElements(configuration).find(({ name }) => name === "resources"),
    after: sections.get("resources"),
  };
  const kept = configuration.content.map((part) => {
    if (options && part.kind === "element" && part.name === "nodes") return withUtilization(part, options);
    const section = part.kind === "element" ? sections.get(part.name) : undefined;
    if (part.kind === "element" && part.name === "constraints")
      return withTemporary(section, part, resources);
    return (section ?? part).source;
  });
  const added = [...sections.values()].filter(
    ({ name, content }) => !present.has(name) && content.length > 0,
  );
  const replaced = {
    name: configuration.name,
    attributes: [...configuration.attributes],
    content: [...kept, ...added.map(({ source }) => source)],
  };
  return writeXml({
    name: cib.name,
    attributes: [...cib.attributes],
    content: cib.content.map((part) => (part === configuration ? replaced : part.source)),
  });
}

type Resources = Record<"before" | "after", XmlElement | undefined>;

/** The wanted constraints, with the temporary ones of the live section. */
function withTemporary(
  wanted: XmlElement | undefined,
  live: XmlElement,
  resources: Resources,
): string | WrittenElement {
  const isTemporary = (part: XmlContent): part is XmlElement =>
    part.kind === "element" && isTemporaryConstraint(part.attributes.get("id") ?? "");
  const section = wanted ?? live;
  const temporary = live.content.filter(isTemporary);
  if (temporary.length === 0) return section.source;
  return {
    name: section.name,
    attributes: [...section.attributes],
    content: [
      ...section.content.filter((part) => !isTemporary(part)).map(({ source }) => source),
      ...temporary.flatMap((constraint) => followResource(constraint, resources) ?? []),
    ],
  };
}

/** null: its resource is deleted, and the CIB would be invalid with it. */
function followResource(
  constraint: XmlElement,
  { before, after }: Resources,
): string | WrittenElement | null {
  const id = constraint.attributes.get("rsc");
  const find = (section: XmlElement | undefined, wanted: string | undefined) =>
    section && within(section).find(({ attributes }) => attributes.get("id") === wanted);
  if (id === undefined || !after || find(after, id)) return constraint.source;
  const old = find(before, id);
  const isRenamed = (each: XmlElement) =>
    old && !find(before, each.attributes.get("id")) && identityOf(each) === identityOf(old);
  const name = childElements(after).find(isRenamed)?.attributes.get("id");
  if (name === undefined) return null;
  // DRBD's handlers find the constraint by ids that end with the clone's.
  const renamed = (element: XmlElement): WrittenElement => ({
    name: element.name,
    attributes: [...element.attributes].map(([key, value]) => [
      key,
      (key === "id" || key === "rsc") && value.endsWith(id) ? value.slice(0, -id.length) + name : value,
    ]),
    content: childElements(element).map(renamed),
  });
  return renamed(constraint);
}

const within = (element: XmlElement): XmlElement[] =>
  childElements(element).flatMap((child) => [child, ...within(child)]);

/** What a rename leaves unchanged: the agents and their parameters. */
const identityOf = (resource: XmlElement): string =>
  JSON.stringify(
    [resource, ...within(resource)]
      .filter(({ name }) => name === "primitive")
      .map((primitive) => [
        primitive.attributes.get("type"),
        childElements(primitive)
          .filter(({ name }) => name === "instance_attributes")
          .flatMap(childElements)
          .map(({ attributes }) => `${attributes.get("name")}=${attributes.get("value")}`)
          .sort(),
      ]),
  );

function sectionsOf(wanted: XmlElement): Map<string, XmlElement> {
  if (wanted.name !== "configuration") {
    throw problemError({ code: "cib.not-a-configuration" });
  }
  const sections = childElements(wanted);
  const foreign = sections.find(({ name }) => !ownedSections.includes(name));
  if (foreign) {
    throw problemError({ code: "cib.foreign-section", params: { section: foreign.name } });
  }
  return new Map(sections.map((section) => [section.name, section]));
}
