import type { z } from "zod";
import { networksOf } from "@/agent/containers/inspect";
import { isMadeBy, lastingMounts } from "@/features/service-discovery/agent/container-starts";
import type { Findings, Role } from "@/features/service-discovery/agent/findings";
import { type Owners, readOwners } from "@/features/service-discovery/agent/host/packages";
import { isWithin, outermost } from "@/features/service-discovery/agent/places";
import {
  MAX_ENTRIES,
  type ServiceNeeds,
  serverPathSchema,
  serviceNeedsSchema,
} from "@/protocol/service-needs";

/** Null: the package manager does not answer. */
export async function readPackagesOf(all: readonly Findings[]): Promise<Owners | null> {
  const owners = await readOwners(all.flatMap(({ packaged }) => [...packaged.keys()])).catch(() => null);
  if (!owners) for (const found of all) found.gap("packages-unknown");
  return owners;
}

/** Sorted, without repeats, and within the protocol's limits: one odd file name must not hide all services. */
export function fitted<Entry>(
  all: readonly Findings[],
  schema: z.ZodType<Entry>,
  entries: readonly Entry[],
): Entry[] {
  const distinct = [...new Map(entries.map((entry) => [JSON.stringify(entry), entry]))].sort(([a], [b]) =>
    a < b ? -1 : 1,
  );
  const kept = distinct
    .map(([, entry]) => entry)
    .filter((entry) => schema.safeParse(entry).success)
    .slice(0, MAX_ENTRIES);
  if (kept.length < distinct.length) for (const found of all) found.gap("list-incomplete");
  return kept;
}

function filesOf(
  all: readonly Findings[],
  owners: Owners | null,
  data: readonly string[],
): ServiceNeeds["files"] {
  const roles = new Map<string, Role>(all.flatMap(({ files }) => [...files]));
  for (const [path, role] of all.flatMap(({ packaged }) => [...packaged]))
    if (role && owners && !owners.has(path)) roles.set(path, role);
  const left = outermost([...data, ...all.flatMap(({ notCopied }) => [...notCopied])]);
  const tops = new Set(outermost(roles.keys()));
  return (
    [...roles]
      // Certificates are also listed inside folders, because they expire.
      .filter(
        ([path, role]) =>
          (tops.has(path) || role === "certificate") && !left.some((each) => isWithin(path, each)),
      )
      .map(([path, role]) => {
        const except = fitted(
          all,
          serverPathSchema,
          left.filter((each) => isWithin(each, path)),
        );
        return { path, role, ...(except.length > 0 && { except }) };
      })
  );
}

function accountsOf(all: readonly Findings[]): Pick<ServiceNeeds, "users" | "groups"> {
  // The owners of a container's files are users of its image.
  const owners = all.flatMap((found) => (found.subject.container ? [] : found.owners));
  const accounts = all[0]?.survey.accounts ?? { users: [], groups: [] };
  const uids = new Set([...all.flatMap((found) => [...found.uids]), ...owners.map(({ uid }) => uid)]);
  const users = accounts.users
    .filter(({ uid }) => uid !== 0 && uids.has(uid))
    .map(({ name, uid, gid }) => ({ name, uid, gid }));
  const gids = new Set([
    ...all.flatMap((found) => [...found.gids]),
    ...[...owners, ...users].map(({ gid }) => gid),
  ]);
  const groups = accounts.groups
    .filter(({ gid }) => gid !== 0 && gids.has(gid))
    .map(({ name, gid, members: everybody }) => {
      const members = everybody.filter((member) => users.some((user) => user.name === member));
      return { name, gid, ...(members.length > 0 && { members }) };
    });
  return { users, groups };
}

function containersOf(all: readonly Findings[]): Pick<ServiceNeeds, "containers"> {
  const containers = all.flatMap(({ data, mountedFiles, subject: { container, unit } }) =>
    container
      ? {
          engine: container.engine,
          name: container.Name,
          isMadeByUnit: isMadeBy(unit, container),
          dataFolders: outermost(data.keys()),
          mountedFiles: outermost(mountedFiles),
          volumes: lastingMounts(container, unit)
            .flatMap(({ Name }) => Name || [])
            .sort(),
          networks: networksOf(container),
        }
      : [],
  );
  const { element } = serviceNeedsSchema.shape.containers.unwrap();
  return containers.length > 0 ? { containers: fitted(all, element, containers) } : {};
}

/** What these services need together. Nothing in the folders `data` is needed, because they move with the services. */
export function needsOf(
  all: readonly Findings[],
  owners: Owners | null,
  data: readonly string[],
): ServiceNeeds {
  const { shape } = serviceNeedsSchema;
  const { users, groups } = accountsOf(all);
  const files = filesOf(all, owners, data);
  const isThere = (folder: string) =>
    data.some((each) => isWithin(folder, each)) ||
    files.some(
      ({ path, except = [] }) => isWithin(folder, path) && !except.some((each) => isWithin(folder, each)),
    );
  const packages = all
    .flatMap(({ packaged }) => [...packaged.keys()])
    .flatMap((file) => owners?.get(file) ?? []);
  const images = all
    .flatMap(({ subject }) => subject.container ?? [])
    .map(({ engine, Image, Config }) => ({ engine, id: Image, name: Config.Image }));
  const emptyFolders = all.flatMap((found) => [...found.emptyFolders]).filter((folder) => !isThere(folder));
  return {
    units: fitted(
      all,
      shape.units.element,
      all.flatMap(({ subject }) => subject.unit?.id ?? []),
    ),
    packages: fitted(all, shape.packages.element, packages),
    users: fitted(all, shape.users.element, users),
    groups: fitted(all, shape.groups.element, groups),
    files: fitted(all, shape.files.element, files),
    emptyFolders: fitted(all, serverPathSchema, emptyFolders),
    images: fitted(all, shape.images.element, images),
    ...containersOf(all),
    ports: fitted(
      all,
      shape.ports.element,
      all.flatMap(({ ports }) => ports),
    ).sort((a, b) => a.port - b.port),
  };
}
