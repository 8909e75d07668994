import { perObject } from "@/common/remember";
import { rootOf } from "@/compiler/resource-parameters";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import type { NameValue, NameValueSet } from "@/protocol/cib-model/name-values";
import { isNative, type NativePart } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

type Part = NameValueSet | NameValue | NativePart;

/** Every value that these sets may give a name: also under a rule, by a reference, or in a form that the model keeps as XML. */
export function possibleValues(definition: Definition, sets: readonly Part[], name: string): string[] {
  return sets.flatMap((said): string[] => {
    if (isNative(said)) return valuesInXml(rootOf(said), name);
    const part = (said.idRef && partsById(definition).get(said.idRef)) || said;
    if ("pairs" in part) return possibleValues(definition, part.pairs.filter(isNoSet), name);
    const isNamed = part.name === name || ("name" in said && said.name === name);
    return isNamed && part.value !== undefined ? [part.value] : [];
  });

  /** A pair that refers to a set could refer to its own. */
  function isNoSet(pair: NameValue | NativePart): boolean {
    return isNative(pair) || !pair.idRef || !("pairs" in (partsById(definition).get(pair.idRef) ?? {}));
  }
}

const valuesInXml = (element: XmlElement | null | undefined, name: string): string[] => {
  if (!element) return [];
  const own = element.attributes.get("name") === name ? [element.attributes.get("value") ?? ""] : [];
  return [...own, ...childElements(element).flatMap((child) => valuesInXml(child, name))];
};

/** All sets and pairs of the configuration. */
const partsById = perObject(({ configuration }: Definition) => {
  const found = new Map<string, NameValueSet | NameValue>();
  const visit = (value: unknown): void => {
    if (typeof value !== "object" || value === null) return;
    if ("pairs" in value) {
      const set = value as NameValueSet;
      for (const part of [set, ...set.pairs]) if (!isNative(part) && part.id) found.set(part.id, part);
    } else Object.values(value).forEach(visit);
  };
  visit(configuration);
  return found;
});
