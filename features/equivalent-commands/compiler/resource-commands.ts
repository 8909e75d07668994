import type { XmlElement } from "@/compiler/xml-document/tree";
import { type Command, command, joined } from "@/features/equivalent-commands/compiler/command";
import { byXml, idOf, onlyIn } from "@/features/equivalent-commands/compiler/elements";
import {
  createResource,
  describeResource,
  isFencing,
  isPlainResource,
  membersIn,
  updateResource,
} from "@/features/equivalent-commands/compiler/resource-words";
import { sh } from "@/protocol/shell-line";

/** Members before their group. */
const withMembers = (resource: XmlElement): XmlElement[] => [
  ...membersIn(resource).flatMap(withMembers),
  resource,
];

const idsIn = (resource: XmlElement): string[] => withMembers(resource).map(idOf);

interface ResourceCommands {
  /** Runs on the live cluster first. */
  stop: Command[];
  change: Command[];
  /** Resources that crm's script deletes and creates again. No rule may name them meanwhile. */
  rebuilt: string[];
}

type ById = ReadonlyMap<string, XmlElement>;

/** From one `<resources>` to another. */
export function resourceCommands(before: XmlElement, after: XmlElement): ResourceCommands {
  const byId = (section: XmlElement) =>
    new Map(
      membersIn(section)
        .flatMap(withMembers)
        .map((each) => [idOf(each), each]),
    );
  const [old, next] = [byId(before), byId(after)];
  const gone = [...old.values()]
    .filter((each) => each.name === "primitive" && !next.has(idOf(each)) && !isFencing(each))
    .map(idOf);
  const stop =
    gone.length === 0
      ? []
      : [command(sh`pcs resource disable ${gone} --wait`, sh`crm --wait resource stop ${gone}`)];
  // First everything leaves its old place, because an id must not exist twice.
  const change = [
    ...membersIn(before).flatMap((each) => takeApart(each, next)),
    ...membersIn(after).flatMap((each) => assemble(each, old)),
  ];

  const [removed, added] = [onlyIn(before, after), onlyIn(after, before)];
  const isRegrouped = removed.some((from) =>
    added.some((to) => idOf(from) !== idOf(to) && idsIn(from).some((id) => idsIn(to).includes(id))),
  );
  if (!isRegrouped) return { stop, change, rebuilt: [] };
  // crm would redirect the constraints of regrouped members to their new group.
  const { crm } = joined([
    ...removed.map((each) => byXml("delete", "resources", each)),
    ...added.map((each) => byXml("create", "resources", each)),
  ]);
  return { stop, change: [command(joined(change).pcs, crm)], rebuilt: removed.flatMap(idsIn) };
}

const remove = (resource: XmlElement): Command =>
  command(
    sh`pcs ${isFencing(resource) ? "stonith" : "resource"} delete ${idOf(resource)}`,
    sh`crm --force configure delete ${idsIn(resource).reverse()}`,
  );

function takeApart(resource: XmlElement, next: ById): Command[] {
  const id = idOf(resource);
  if (!idsIn(resource).some((each) => next.has(each))) return [remove(resource)];
  const members = membersIn(resource);
  const staying = membersIn(next.get(id)).map(idOf);
  const leaving = members.map(idOf).filter((member) => !staying.includes(member));
  const inner = members.flatMap((member) => takeApart(member, next));
  if (!next.has(id))
    return [
      command(sh`pcs resource ${resource.name === "group" ? "ungroup" : "unclone"} ${id}`, []),
      ...inner,
    ];
  // The tools delete a group with its last member, so `assemble` replaces it.
  if (leaving.length === members.length) return [];
  return [
    ...leaving
      .filter((member) => next.has(member))
      .map((member) => command(sh`pcs resource group remove ${id} ${member}`, [])),
    ...inner,
  ];
}

function assemble(resource: XmlElement, old: ById): Command[] {
  const id = idOf(resource);
  const before = old.get(id);
  const [isPlain, isDescribed] = [isPlainResource(resource), resource.attributes.has("description")];
  if (!isPlain && !idsIn(resource).some((each) => old.has(each)))
    return [byXml("create", "resources", resource)];
  const inner = membersIn(resource).flatMap((member) => assemble(member, old));
  const replace = byXml("replace", "resources", resource);
  if (!before && !isPlain) return [...inner, createResource(resource), replace];
  if (!before)
    return [...inner, createResource(resource), ...(isDescribed ? [describeResource(resource)] : [])];

  const wanted = membersIn(resource).map(idOf);
  const kept = membersIn(before)
    .map(idOf)
    .filter((member) => wanted.includes(member));
  const misplaced = wanted.findIndex((member, index) => kept[index] !== member);
  if (misplaced < 0) return [...inner, ...updateResource(before, resource)];
  if (kept.length === 0) return [replace];
  const appended = wanted
    .slice(misplaced)
    .flatMap((member) => [
      ...(kept.includes(member) ? [command(sh`pcs resource group remove ${id} ${member}`, [])] : []),
      command(sh`pcs resource group add ${id} ${member}`, sh`crm configure modgroup ${id} add ${member}`),
    ]);
  const all = joined([...inner, ...appended, ...updateResource(before, resource)]);
  // modgroup edits the group's text with sed, and silently changes nothing in a group with a description.
  const isSimple =
    misplaced === kept.length && isPlainResource(before) && !before.attributes.has("description");
  return [isSimple ? all : command(all.pcs, replace.crm)];
}
