import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import type { WrittenElement } from "@/compiler/xml-document/write-xml";
import { nodeUtilization } from "@/protocol/node-utilization";

/** The live `<nodes>` with the utilization attributes that follow from the wanted `<crm_config>`. Others stay. */
export function withUtilization(nodes: XmlElement, clusterOptions: XmlElement): WrittenElement | string {
  const options = Object.fromEntries(
    childElements(clusterOptions)
      .flatMap(childElements)
      .map(({ attributes }) => [attributes.get("name") ?? "", attributes.get("value") ?? ""]),
  );
  const content = nodes.content.map((part) =>
    part.kind === "element"
      ? withValues(part, nodeUtilization(options, part.attributes.get("uname") ?? ""))
      : part.source,
  );
  return content.every((part) => typeof part === "string") ? nodes.source : withContent(nodes, content);
}

function withValues(node: XmlElement, values: Record<string, string>): WrittenElement | string {
  const id = `capacity.${node.attributes.get("id")}`;
  const others = node.content.filter((part) => part.kind !== "element" || part.attributes.get("id") !== id);
  const pairs = Object.entries(values).map(
    ([name, value]): WrittenElement => ({
      name: "nvpair",
      attributes: Object.entries({ id: `${id}.${name}`, name, value }),
      content: [],
    }),
  );
  if (pairs.length === 0 && others.length === node.content.length) return node.source;
  // The score overrides the same names in sets that other tools made.
  const own: WrittenElement = {
    name: "utilization",
    attributes: Object.entries({ id, score: "1" }),
    content: pairs,
  };
  return withContent(node, [...others.map(({ source }) => source), ...(pairs.length > 0 ? [own] : [])]);
}

const withContent = (
  { name, attributes }: XmlElement,
  content: WrittenElement["content"],
): WrittenElement => ({ name, attributes: [...attributes], content });
