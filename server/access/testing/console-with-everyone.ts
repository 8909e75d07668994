import { randomUUID } from "node:crypto";
import { beforeAll } from "vitest";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { type Rights, type Role, roles } from "@/protocol/role-order";
import { storedOperation } from "@/server/http/testing/stored-operation";
import {
  consoleWithSilentProvider,
  type Provider,
} from "@/server/identity/provider/testing/console-with-provider";
import type { Known } from "@/server/testing/bad-requests";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** All kinds of people: not signed in, without a role, each role for the whole console, on this cluster, on another. */
export const everyone: Record<string, ((cluster: string, other: string) => Rights) | null> = {
  nobody: null,
  nothing: () => ({ console: null, clusters: {} }),
  viewer: () => ({ console: "viewer", clusters: {} }),
  operator: () => ({ console: "operator", clusters: {} }),
  administrator: () => ({ console: "administrator", clusters: {} }),
  owner: () => ({ console: "owner", clusters: {} }),
  viewer_here: (cluster) => ({ console: null, clusters: { [cluster]: "viewer" } }),
  operator_here: (cluster) => ({ console: null, clusters: { [cluster]: "operator" } }),
  administrator_here: (cluster) => ({ console: null, clusters: { [cluster]: "administrator" } }),
  administrator_there: (_, other) => ({ console: null, clusters: { [other]: "administrator" } }),
  viewer_who_operates_here: (cluster) => ({ console: "viewer", clusters: { [cluster]: "operator" } }),
};
export const people = Object.keys(everyone);

/** The expected rank of each, for the whole console and on the test's cluster. Deliberately not derived from `everyone`. */
export const ranks: Record<string, { all: number; here: number }> = {
  nothing: { all: -1, here: -1 },
  administrator_there: { all: -1, here: -1 },
  viewer: { all: 0, here: 0 },
  operator: { all: 1, here: 1 },
  administrator: { all: 2, here: 2 },
  owner: { all: 3, here: 3 },
  viewer_here: { all: -1, here: 0 },
  operator_here: { all: -1, here: 1 },
  administrator_here: { all: -1, here: 2 },
  viewer_who_operates_here: { all: 0, here: 1 },
};
export const enough = (who: string, role: Role, where: "all" | "here") =>
  (ranks[who]?.[where] ?? -1) >= roles.indexOf(role);

/**
 * Starts a console with two clusters and one session per kind of person, for the tests of this file. They pass in how to
 * start the lab's identity provider, because only test files may import the lab.
 */
export function consoleWithEveryone(startProvider: () => Promise<Provider>) {
  // Rights are checked before the provider is contacted.
  const scene = Object.assign(consoleWithSilentProvider(startProvider), { known: {} as Known, other: "" });
  const cookies: Record<string, string> = {};
  const taken = randomUUID();

  beforeAll(async () => {
    const { tested, owner, joinServer } = scene;
    const { clusterId, servers: members } = await joinedCluster(tested, owner);
    const definition = { ...triedDefinition(), name: "Other" };
    scene.other = (await joinedCluster(tested, owner, { definition, hostPrefix: "other-" })).clusterId;
    const free = [await joinServer("epsilon"), await joinServer("zeta")].map(({ serverId }) => serverId);
    scene.known = { clusterId, members, free };
    for (const [who, rightsOf] of Object.entries(everyone))
      cookies[who] = rightsOf ? await tested.addPerson(owner, who, rightsOf(clusterId, scene.other)) : "";
    await tested.confirmAll();
    await scene.prisma.operation.create({ data: storedOperation(new Date(), { id: taken }) });
  }, 120_000);

  const callAs = (who: string, method: string, path: string, body?: unknown) =>
    scene.tested.call(method, path, cookies[who] ?? "", body);
  /** "let through": allowed, whatever the request led to. "stranger": not signed in. */
  const outcome = ({ status, body }: { status: number; body: { code?: string } }) => {
    if (status === 401) return "stranger";
    return status === 403 && body.code?.startsWith("access.") ? "refused" : "let through";
  };

  return Object.assign(scene, { cookies, taken, callAs, outcome });
}
