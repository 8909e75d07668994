import { nativeTexts } from "@/compiler/cib-model/coverage";
import { type GroupObject, groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { withoutInstance } from "@/protocol/clone-instance";
import type { ViewResource } from "@/protocol/cluster-view";
import type { Definition } from "@/protocol/definition";
import { decidedIn } from "@/server/clusters/decided";

type Shown<T> = T & { readOnly?: true };
type ShownGroup = Shown<Omit<GroupObject, "resources">> & { resources: Shown<ResourceObject>[] };

/**
 * The definition's groups, and what Pacemaker reports besides: resources that other tools added (`hasDrift`), that the model
 * only carries, the containers of bundles, and deleted resources that do not stop. Any other unknown resource is being created
 * or deleted by the console right now.
 */
export function shownGroups(
  definition: Definition,
  seen: readonly ViewResource[],
  hasDrift: boolean,
): readonly ShownGroup[] {
  const decided = groupsOf(definition);
  const { resourceNames } = decidedIn(definition);
  const others = seen.filter(({ name }) => !resourceNames.has(withoutInstance(name)));
  if (others.length === 0) return decided;
  const known = new Set(resourceNames);
  const carried = carriedIds(definition);
  const groups = new Map<string, ShownGroup>(decided.map((group) => [group.name, group]));
  for (const resource of others) {
    const id = withoutInstance(resource.name);
    const bundle = decided.find(({ kind, name }) => kind === "bundle" && isPartOfBundle(id, name));
    const isShown = resource.orphaned
      ? resource.active && (resource.failed || resource.blocked || !resource.managed)
      : hasDrift || bundle !== undefined || carried.has(id);
    if (!isShown || known.has(id)) continue;
    known.add(id);
    const name = bundle?.name ?? withoutInstance(resource.group ?? id);
    const group =
      groups.get(name) ?? newGroup(name, kindOf(others.filter((each) => withoutInstance(each.name) === id)));
    groups.set(name, { ...group, resources: [...group.resources, newMember(id, resource.type)] });
  }
  return [...groups.values()];
}

const carriedIds = ({ configuration }: Definition): Set<string | undefined> =>
  new Set(
    nativeTexts(configuration.resources).flatMap((xml) =>
      [...xml.matchAll(/\sid=["']([^"']*)/g)].map(([, id]) => id),
    ),
  );

/** Pacemaker names the container, connection and address of each replica after the bundle. */
const isPartOfBundle = (id: string, bundle: string): boolean =>
  id.startsWith(bundle) && /^-((docker|podman|rkt)-)?\d+$|^-ip-/.test(id.slice(bundle.length));

function kindOf(instances: readonly ViewResource[]): GroupObject["kind"] {
  if (instances.some(({ role }) => role === "promoted" || role === "unpromoted")) return "promotable";
  if (instances.length > 1) return "clone";
  return instances[0]?.group ? "group" : "single";
}

/** Whether it is stopped on purpose or unmanaged follows from Pacemaker's report. */
const undecided = { description: "", online: true, maintenance: false, readOnly: true } as const;

const newGroup = (name: string, kind: GroupObject["kind"]): ShownGroup => ({
  ...undecided,
  name,
  kind,
  preferredOwners: [],
  resources: [],
});

const newMember = (name: string, type: string): Shown<ResourceObject> => ({
  ...undecided,
  name,
  type,
  parameters: {},
  dependsOn: [],
});
