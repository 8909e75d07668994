import { isWanted } from "@/compiler/editing/cluster-objects";
import { withMember } from "@/compiler/editing/edit-groups";
import { changePrimitive, changeResource } from "@/compiler/editing/find-resource";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { withProbeOrder } from "@/features/storage/synced-folders/compiler/probe-order";
import {
  FOLDER_AGENT,
  type FolderSettings,
  folderSettingsSchema,
  type NodeKeys,
  nodeKeysSchema,
  watchedPathsSchema,
} from "@/features/storage/synced-folders/protocol";
import { SAFETY_DEFAULTS, SAFETY_SETTINGS } from "@/features/storage/synced-folders/protocol-safety";
import type { Definition } from "@/protocol/definition";
import { idSchema } from "@/protocol/names";

export const WATCHED_ATTRIBUTE = "understudy-watched-paths";
const KEYS_ATTRIBUTE = "understudy-folder-keys";
const SAFETY_PARAMETERS = { askPercent: "ask_percent", keepDays: "keep_days", keepMib: "keep_mib" };

export interface Folder {
  /** Names keys and records on the nodes. It stays the same when the resource is renamed. */
  id: string;
  settings: FolderSettings;
}
type PlacedFolder = Folder & { resource: string; group: string };
type Configured = { configuration: Pick<Definition["configuration"], "resources"> };

const groupsIn = ({ configuration }: Configured) =>
  (configuration.resources ?? []).filter((each) => each.element === "group");

/** null: the resource's parameters are invalid. */
export function parseFolder(parameter: (name: string) => string | undefined): Folder | null {
  const id = idSchema.safeParse(parameter("folder_id")).data;
  const settings = folderSettingsSchema.safeParse({
    directory: parameter("directory"),
    direction: parameter("direction"),
    excludes: parameter("excludes")?.split(",").filter(Boolean),
    owners: parameter("owners"),
    pauseSeconds: Number(parameter("pause") ?? 1),
    port: Number(parameter("ssh_port") ?? 22),
    ...Object.fromEntries(
      SAFETY_SETTINGS.map((name) => [
        name,
        Number(parameter(SAFETY_PARAMETERS[name]) ?? SAFETY_DEFAULTS[name]),
      ]),
    ),
  }).data;
  return id && settings ? { id, settings } : null;
}

export const foldersOf = (definition: Configured): PlacedFolder[] =>
  groupsIn(definition).flatMap(({ id: group, members }) =>
    members.flatMap((member) => {
      if (member.element !== "primitive" || member.type !== "synced-folder") return [];
      const folder = parseFolder((name) => valuesOf(member.instanceAttributes)[name]);
      return folder ? [{ ...folder, resource: member.id, group }] : [];
    }),
  );

/**
 * Whether its group can run while the folder's resource is kept offline. An offline member also stops those after it. The first one
 * stops them all, so nothing writes without the folder.
 */
export const isHeldBack = (definition: Configured, resource: string): boolean =>
  groupsIn(definition).some(({ members }) => {
    const primitives = members.filter((each) => each.element === "primitive");
    const last = primitives.findIndex(({ id }) => id === resource);
    return primitives.slice(Math.min(1, last), last + 1).some((each) => !isWanted(each.metaAttributes));
  });

/** A new folder is the last member of its group, so that no service restarts. */
export function withFolder(
  definition: Definition,
  { id, settings, resource, group }: PlacedFolder,
): Definition {
  const { directory, direction, excludes, owners, pauseSeconds, port } = settings;
  const present = foldersOf(definition).some((each) => each.resource === resource)
    ? definition
    : withMember(definition, group, {
        name: resource,
        description: "",
        type: FOLDER_AGENT,
        parameters: { folder_id: id, directory },
        dependsOn: [],
        online: true,
        monitorSeconds: 30,
        pendingTimeoutSeconds: 60,
      });
  const values = {
    direction,
    excludes: excludes.join(",") || null,
    owners,
    pause: String(pauseSeconds),
    ssh_port: String(port),
  };
  const placed = withProbeOrder(present, { id, resource, group });
  return withSafetySettings(withParameters(placed, resource, values), resource, settings);
}

/** Defaults are left out, because older resource agents do not know these parameters. */
export const withSafetySettings = (
  definition: Definition,
  resource: string,
  settings: FolderSettings,
): Definition =>
  withParameters(
    definition,
    resource,
    Object.fromEntries(
      SAFETY_SETTINGS.map((name) => [
        SAFETY_PARAMETERS[name],
        settings[name] === SAFETY_DEFAULTS[name] ? null : String(settings[name]),
      ]),
    ),
  );

const withParameters = (definition: Definition, resource: string, values: Record<string, string | null>) =>
  changePrimitive(definition, resource, (primitive) => ({
    ...primitive,
    instanceAttributes: Object.entries(values).reduce(
      (sets, [name, value]) => withValue(sets, `${resource}.attributes`, name, value),
      primitive.instanceAttributes,
    ),
  }));

/** null: an older console made the folder. */
export function storedKeysOf(definition: Configured, resource: string): NodeKeys | null {
  const member = groupsIn(definition)
    .flatMap(({ members }) => members)
    .find((each) => each.element === "primitive" && each.id === resource);
  if (member?.element !== "primitive") return null;
  try {
    return nodeKeysSchema.parse(JSON.parse(valuesOf(member.metaAttributes)[KEYS_ATTRIBUTE] ?? ""));
  } catch {
    return null;
  }
}

/** A meta attribute, so that the resource does not restart. */
export const withNodeKeys = (definition: Definition, resource: string, keys: NodeKeys): Definition =>
  changePrimitive(definition, resource, (primitive) => ({
    ...primitive,
    metaAttributes: withValue(
      primitive.metaAttributes,
      `${resource}.meta`,
      KEYS_ATTRIBUTE,
      JSON.stringify(keys),
    ),
  }));

export const watchedPathsOf = (definition: Configured): { group: string; path: string }[] =>
  groupsIn(definition).flatMap(({ id: group, metaAttributes }) => {
    try {
      return watchedPathsSchema
        .parse(JSON.parse(valuesOf(metaAttributes)[WATCHED_ATTRIBUTE] ?? "[]"))
        .map((path) => ({ group, path }));
    } catch {
      return [];
    }
  });

export const withWatchedPaths = (definition: Definition, group: string, paths: string[]): Definition =>
  changeResource(definition, group, (resource) => ({
    ...resource,
    metaAttributes: withValue(
      resource.metaAttributes,
      `${group}.meta`,
      WATCHED_ATTRIBUTE,
      paths.length > 0 ? JSON.stringify([...new Set(paths)]) : null,
    ),
  }));
