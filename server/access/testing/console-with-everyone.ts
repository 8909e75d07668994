import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { type Rights, type Role, roles } from "@/protocol/role-order";
import { joinAs } from "@/server/testing/agent-under-test";
import type { Known } from "@/server/testing/bad-requests";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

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

interface Provider {
  settingsIn(directory: string): Promise<Record<string, string>>;
  close(): Promise<void>;
}

/**
 * Starts a console with two clusters and one session per kind of person, for the tests of this file. They pass in how to
 * start the lab's identity provider, because only test files may import the lab.
 */
export function consoleWithEveryone(startProvider: () => Promise<Provider>) {
  let tested: ConsoleUnderTest;
  /** Configured but not serving: rights are checked before the provider is contacted. */
  let provider: Provider;
  let directory: string;
  let known: Known;
  let other: string;
  const cookies: Record<string, string> = {};
  const taken = randomUUID();

  beforeAll(async () => {
    provider = await startProvider();
    directory = await mkdtemp(join(tmpdir(), "understudy-access-"));
    tested = await ConsoleUnderTest.start(await provider.settingsIn(directory));
    const root = await tested.signIn();
    const { clusters, authority } = tested.parts;
    const joinServer = async (name: string) => {
      const { secret } = await tested.joinSecret(root);
      return (await joinAs(tested.agentPort, authority.certificatePem, secret, name)).serverId;
    };
    const servers = [
      await joinServer("alpha"),
      await joinServer("beta"),
      await joinServer("gamma"),
      await joinServer("delta"),
    ];
    const save = async (name: string, members: string[]) => {
      const definition = triedDefinition();
      const nodes = definition.nodes.map((node, i) => ({ ...node, serverId: members[i] ?? "" }));
      const clusterId = randomUUID();
      await clusters.save(clusterId, {
        definition: { ...definition, name, nodes },
        author: "root",
        reason: "test",
        expectedRevision: null,
        creationOperationId: null,
      });
      return clusterId;
    };
    known = { clusterId: await save("Shop", servers.slice(0, 2)), members: servers.slice(0, 2), free: [] };
    other = await save("Other", servers.slice(2));
    known.free = [await joinServer("epsilon"), await joinServer("zeta")];
    for (const [who, rightsOf] of Object.entries(everyone))
      cookies[who] = rightsOf ? await tested.addPerson(root, who, rightsOf(known.clusterId, other)) : "";
    await tested.confirmAll();
    await tested.parts.database.prisma.operation.create({
      data: {
        id: taken,
        type: "cluster.validate",
        subject: "Shop",
        requestedBy: "root",
        state: "succeeded",
        requestedAt: new Date(),
        request: {},
        steps: [],
      },
    });
  }, 120_000);
  afterAll(async () => {
    await tested?.stop();
    await provider?.close();
    await rm(directory, { recursive: true });
  });

  const call = (who: string, method: string, path: string, body?: unknown) =>
    tested.call(method, path, cookies[who] ?? "", body);
  /** "let through": allowed, whatever the request led to. "stranger": not signed in. */
  const outcome = ({ status, body }: { status: number; body: { code?: string } }) => {
    if (status === 401) return "stranger";
    return status === 403 && body.code?.startsWith("access.") ? "refused" : "let through";
  };

  return {
    get tested() {
      return tested;
    },
    get known() {
      return known;
    },
    get other() {
      return other;
    },
    cookies,
    taken,
    call,
    outcome,
  };
}
