import { pacemakersOwn } from "@/compiler/drift";
import { groupProperties, resourceProperties } from "@/compiler/editing/apply-edit";
import { clusterOptionsOf, fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { compilerFeatures } from "@/features/compiler";
import type { PropertyChange } from "@/protocol/configuration-change";
import type { Definition } from "@/protocol/definition";
import { joinedParts } from "@/protocol/feature-list";

const groupFields = joinedParts(compilerFeatures, "groupFields");

type Kind = PropertyChange["kind"];
interface Described {
  kind: Kind;
  /** Field → its value as text. Empty fields are missing. */
  fields: Map<string, string>;
}

/** The differences between two definitions, by the names of fields in the properties dialogs. */
export function propertyChanges(before: Definition, now: Definition): PropertyChange[] {
  const [old, next] = [describedIn(before), describedIn(now)];
  const added = addedByProperties(old, next);
  const renamed = [...old].flatMap(([key, subject]): PropertyChange[] => {
    const same = next.has(key) ? undefined : added.get(propertiesText(subject))?.shift();
    if (!same) return [];
    old.delete(key);
    next.delete(same);
    const [ours, theirs] = [key, same].map((each) => each.slice(subject.kind.length + 1)) as [string, string];
    return [{ kind: subject.kind, object: ours, field: "name", ours, theirs }];
  });
  const changed = [...new Set([...old.keys(), ...next.keys()])].flatMap((key): PropertyChange[] => {
    const [ours, theirs] = [old.get(key), next.get(key)];
    const { kind } = ours ?? theirs ?? { kind: "cluster" as const };
    const object = key.slice(kind.length + 1) || before.name;
    const subject = { kind, object };
    // An added or removed object is one line with its type or members.
    const whole = (each: Described | undefined) =>
      each ? (each.fields.get("type") ?? each.fields.get("members") ?? "") : null;
    if (!ours || !theirs) return [{ ...subject, field: null, ours: whole(ours), theirs: whole(theirs) }];
    return [...new Set([...ours.fields.keys(), ...theirs.fields.keys()])].flatMap((field) => {
      const [was, is] = [ours.fields.get(field) ?? null, theirs.fields.get(field) ?? null];
      return was === is ? [] : [{ ...subject, field, ours: was, theirs: is }];
    });
  });
  return [...renamed, ...changed];
}

const propertiesText = ({ kind, fields }: Described) => JSON.stringify([kind, ...fields]);

/** An added object with the same kind and properties as a removed one counts as renamed. */
function addedByProperties(old: Map<string, Described>, next: Map<string, Described>): Map<string, string[]> {
  const added = new Map<string, string[]>();
  for (const [key, subject] of next) {
    if (old.has(key)) continue;
    const text = propertiesText(subject);
    const alike = added.get(text) ?? [];
    alike.push(key);
    added.set(text, alike);
  }
  return added;
}

function describedIn(definition: Definition): Map<string, Described> {
  const described = new Map<string, Described>();
  const add = (kind: Kind, name: string, properties: object) =>
    described.set(`${kind} ${name}`, { kind, fields: new Map(textsIn(properties)) });
  const options = Object.fromEntries(
    Object.entries(clusterOptionsOf(definition)).filter(
      ([option]) => option !== "cluster-name" && !pacemakersOwn.has(option),
    ),
  );
  // Without its name in the key, a renamed cluster is still the same object.
  add("cluster", "", { name: definition.name, options });
  for (const { name, kind, online, maintenance, resources } of groupsOf(definition)) {
    const { name: _, ...properties } = groupProperties(definition, name);
    const members = resources.map((resource) => resource.name);
    const more = Object.assign({}, ...groupFields.map((fieldsOf) => fieldsOf(definition, name)));
    add("group", name, {
      ...properties,
      ...more,
      online,
      maintenance,
      ...(kind !== "single" && { members }),
    });
    for (const resource of resources) {
      const { name: _own, ...own } = resourceProperties(definition, resource.name);
      const { dependsOn } = resource;
      // A resource without a group already has these properties as a group.
      const single = kind === "single" ? { possibleOwners: null } : { online: resource.online };
      add("resource", resource.name, { ...own, dependsOn, ...single });
    }
  }
  for (const { name } of fenceDevicesOf(definition)) {
    const { name: _, fenceType, levels: _levels, ...properties } = fenceDeviceProperties(definition, name);
    add("fence-device", name, { type: fenceType, ...properties });
  }
  return described;
}

/** `{limit: {hours: 6}}` as `limit.hours` → `6`; empty values are left out. */
function textsIn(value: unknown, path = ""): [string, string][] {
  if (value === null || value === undefined || value === "") return [];
  if (Array.isArray(value)) return value.length > 0 ? [[path, value.join(", ")]] : [];
  if (typeof value !== "object") return [[path, String(value)]];
  return Object.entries(value).flatMap(([key, inner]) =>
    textsIn(inner, path === "" ? key : `${path}.${key}`),
  );
}
