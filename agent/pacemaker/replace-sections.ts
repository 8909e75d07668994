import { withUtilization } from "@/agent/pacemaker/node-utilization";
import { isTemporaryConstraint } from "@/compiler/temporary-constraints";
import { readXml } from "@/compiler/xml-document/read-xml";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { type WrittenElement, writeXml } from "@/compiler/xml-document/write-xml";
import { sectionNameSchema } from "@/protocol/configuration-element";
import { problemError } from "@/protocol/phrase";

/** Sections of <configuration> the console owns; `nodes` is Pacemaker's own. */
const ownedSections: readonly string[] = sectionNameSchema.options;

/**
 * The whole live CIB with some of its sections replaced; `nodes`, `status` and everything else stay to the letter,
 * comments too, except for the nodes' capacities.
 * Constraints that keep old data from being used stay. A section that is empty and was not there is not added.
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
  const kept = configuration.content.map((part) => {
    if (options && part.kind === "element" && part.name === "nodes") return withUtilization(part, options);
    const section = part.kind === "element" ? sections.get(part.name) : undefined;
    return section && part.kind === "element" ? withTemporary(section, part) : part.source;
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

/** A replaced section with the temporary constraints of the live one. */
function withTemporary(section: XmlElement, live: XmlElement): string | WrittenElement {
  const temporary = childElements(live).filter(({ attributes }) =>
    isTemporaryConstraint(attributes.get("id") ?? ""),
  );
  if (temporary.length === 0) return section.source;
  return {
    name: section.name,
    attributes: [...section.attributes],
    content: [...section.content, ...temporary].map(({ source }) => source),
  };
}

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
