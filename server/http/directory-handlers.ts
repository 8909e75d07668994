import type { DirectorySettings, DirectoryState, DirectoryTest, directoryApi } from "@/protocol/directory";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";
import type { Database } from "@/server/database/database";
import type { Handlers } from "@/server/http/api-routes";
import type { Directory } from "@/server/identity/directory/directory";
import type { DirectoryReader } from "@/server/identity/directory/directory-reader";
import { entitlementOf } from "@/server/identity/directory/entitlement";
import type { StoredSettings } from "@/server/identity/directory/settings-store";
import { requireClusters } from "@/server/identity/people";

/** The handlers of protocol/directory.ts. */
export function directoryHandlers(
  directory: Directory,
  database: Database,
): Pick<Handlers, keyof typeof directoryApi> {
  const { store, servers } = directory;

  async function state(): Promise<DirectoryState> {
    const stored = await store.read();
    if (!stored) return { settings: null, lastCheck: null };
    const groups = stored.groups.map(({ id: _id, ...row }) => row);
    return { settings: { ...stored, groups }, lastCheck: directory.lastCheck };
  }

  return {
    getDirectory: state,

    async changeDirectory({ body }) {
      const settings = await store.complete(body);
      const clusterIds = body.groups.flatMap(({ clusterId }) => clusterId ?? []);
      const clusters = Object.fromEntries(clusterIds.map((id) => [id, "viewer" as const]));
      await requireClusters(database.prisma, clusters, "groups");
      const groups = await servers.use(settings, (reader) => findGroups(reader, settings));
      await store.write({ ...settings, groups });
      await directory.check();
      return state();
    },

    async removeDirectory() {
      await store.remove();
      await directory.check();
      return {};
    },

    async checkDirectory() {
      await directory.check();
      return state();
    },

    async testDirectory({ body: { name, ...draft } }) {
      const settings = await store.complete(draft);
      const tested: DirectoryTest = { servers: [], problem: null, person: null, losing: [] };
      tested.servers = await Promise.all(
        settings.servers.map(async (server) => ({
          server,
          problem: await problemOf(servers.test(server, settings)),
        })),
      );
      const working = tested.servers.filter(({ problem }) => !problem).map(({ server }) => server);
      if (working.length === 0) return tested;
      tested.problem = await problemOf(
        servers.use({ ...settings, servers: working }, async (reader) => {
          const groups = await findGroups(reader, settings);
          const { names, failures } = await directory.whoWouldLose(reader, groups);
          tested.losing = names;
          if (name.trim() !== "") tested.person = await describePerson(reader, name, groups);
          if (failures.length > 0) throw failures[0];
        }),
      );
      return tested;
    },
  };
}

async function findGroups(reader: DirectoryReader, settings: DirectorySettings) {
  const found: StoredSettings["groups"] = [];
  for (const row of settings.groups) {
    const { id, dn } = await reader.group(row.group.trim());
    found.push({ ...row, id, group: dn });
  }
  return found;
}

async function describePerson(reader: DirectoryReader, name: string, mapped: StoredSettings["groups"]) {
  const person = await reader.personNamed(name);
  if (!person) throw problemError({ code: "directory.person-not-found", params: { name } });
  const ids = new Set(mapped.map(({ id }) => id));
  const groups = person.groups.map(({ id, dn }) => ({ dn, mapped: ids.has(id) }));
  return { dn: person.dn, groups, ...entitlementOf(person, mapped) };
}

const problemOf = (work: Promise<void>) =>
  work.then(
    () => null,
    (thrown: unknown) => {
      if (thrown instanceof ProblemError) return thrown.problem;
      throw thrown;
    },
  );
