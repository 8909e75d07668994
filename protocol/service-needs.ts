import { z } from "zod";
import { containerRefSchema, engineNameSchema } from "@/protocol/container";

export const MAX_ENTRIES = 500;

const listOf = <Entry extends z.ZodType>(entry: Entry) => z.array(entry).max(MAX_ENTRIES);
const nameSchema = z
  .string()
  .max(255)
  .regex(/^\w[\w.+:@$\\-]*$/);
const idSchema = z.number().int().nonnegative();

export const unitNameSchema = nameSchema;

/** Absolute and normalised, and not the root folder. */
export const serverPathSchema = z
  .string()
  .max(4096)
  .regex(/^(\/(?!\.\.?(\/|$))[^/\p{Cc}]+)+$/u);

const neededContainerSchema = containerRefSchema.extend({
  /** Its unit creates it at each start, so a standby needs only its volumes and networks. */
  isMadeByUnit: z.boolean(),
  dataFolders: listOf(serverPathSchema),
  /** Its other files on the server. Their owners count by number, because the container has its own accounts. */
  mountedFiles: listOf(serverPathSchema),
  volumes: listOf(engineNameSchema),
  networks: listOf(engineNameSchema),
});
export type NeededContainer = z.infer<typeof neededContainerSchema>;

/** What a server must have to run a service, apart from the service's data. */
export const serviceNeedsSchema = z.strictObject({
  units: listOf(unitNameSchema),
  packages: listOf(z.strictObject({ name: nameSchema, version: z.string().regex(/^\w[\w.+:~^-]{0,254}$/) })),
  users: listOf(z.strictObject({ name: nameSchema, uid: idSchema, gid: idSchema })),
  /** `members`: those of `users` that have it as a supplementary group. */
  groups: listOf(z.strictObject({ name: nameSchema, gid: idSchema, members: listOf(nameSchema).optional() })),
  /** Files or whole folders. A `program` is one that no package installed. */
  files: listOf(
    z.strictObject({
      path: serverPathSchema,
      role: z.enum(["configuration", "unit", "program", "certificate"]),
      /** Data and logs inside this folder, which are neither copied nor compared with it. */
      except: listOf(serverPathSchema).optional(),
    }),
  ),
  /** Folders for logs and caches. They must exist with the same owner and mode, and may be empty. */
  emptyFolders: listOf(serverPathSchema).optional(),
  images: listOf(
    z.strictObject({
      engine: z.enum(["podman", "docker"]),
      id: nameSchema,
      name: z.string().regex(/^\w[\w.:@/-]{0,511}$/),
    }),
  ),
  containers: listOf(neededContainerSchema).optional(),
  /** `address` is null for all addresses of the server. */
  ports: listOf(
    z.strictObject({
      protocol: z.enum(["tcp", "udp"]),
      address: z
        .string()
        .regex(/^[0-9a-fA-F.:]{2,45}$/)
        .nullable(),
      port: z.number().int().min(1).max(65535),
    }),
  ),
});
export type ServiceNeeds = z.infer<typeof serviceNeedsSchema>;

/** What several services need together. What one of them excepts from a folder is excepted for all. */
export function mergeNeeds(list: readonly ServiceNeeds[]): ServiceNeeds {
  const distinct = <Entry>(
    entriesOf: (needs: ServiceNeeds) => Entry[] | undefined,
    keyOf: (entry: Entry) => string = JSON.stringify,
  ) => [
    ...new Map(
      list.flatMap((needs) => entriesOf(needs) ?? []).map((entry) => [keyOf(entry), entry]),
    ).values(),
  ];
  const isBelow = (path: string, folder: string) => path.startsWith(`${folder}/`);
  const excepted = distinct((needs) => needs.files.flatMap(({ except = [] }) => except));
  const files = distinct(
    (needs) => needs.files,
    ({ path }) => path,
  );
  const containers = distinct((needs) => needs.containers);
  return {
    units: distinct(({ units }) => units),
    packages: distinct(({ packages }) => packages),
    users: distinct(({ users }) => users),
    groups: distinct(
      ({ groups }) => groups,
      ({ name }) => name,
    ).map(({ name, gid }) => {
      const members = distinct(({ groups }) => groups.find((group) => group.name === name)?.members);
      return { name, gid, ...(members.length > 0 && { members }) };
    }),
    files: files
      .filter(({ path, role }) => role === "certificate" || !files.some((other) => isBelow(path, other.path)))
      .map(({ path, role }) => {
        const except = excepted.filter((each) => isBelow(each, path));
        return { path, role, ...(except.length > 0 && { except }) };
      }),
    emptyFolders: distinct(({ emptyFolders }) => emptyFolders),
    images: distinct(({ images }) => images),
    ...(containers.length > 0 && { containers }),
    ports: distinct(({ ports }) => ports),
  };
}
