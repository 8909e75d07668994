import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import type { AuditEntry } from "@/protocol/audit";
import type { Rights } from "@/protocol/role-order";
import { joinAs } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest, PASSWORD } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

export const everywhere = (role: Rights["console"]): Rights => ({ console: role, clusters: {} });
let names = 0;
export const newName = () => `person${++names}`;
export const bearerOf = ({ body }: { body: { secret?: string } }) => `Bearer ${body.secret}`;
const secretOf = (link: { path?: string }) => link.path?.split("#")[1] ?? "";

/** A console that stops after the running test. */
export async function testConsole(settings: Record<string, string> = {}) {
  const tested = await ConsoleUnderTest.start(settings);
  onTestFinished(() => tested.stop());
  return tested;
}

/**
 * Starts a console for the tests of this file or `describe`, and stops it after them. `owner` is an owner's session with a
 * confirmed password. `as` is a cookie or a bearer token, and paths are relative to /api/v1/.
 */
export function consoleWithOwner(start = () => ConsoleUnderTest.start()) {
  type Prisma = ConsoleUnderTest["parts"]["database"]["prisma"];
  const scene = {} as { tested: ConsoleUnderTest; prisma: Prisma; owner: string };
  async function open() {
    scene.tested = await start();
    scene.prisma = scene.tested.parts.database.prisma;
    scene.owner = await scene.tested.signIn();
    await scene.tested.confirmAll();
  }
  beforeAll(open, 60_000);
  afterAll(() => scene.tested?.stop());

  const call = (as: string, method: string, path: string, body?: unknown) =>
    scene.tested.call(method, `/api/v1/${path}`, as, body);
  const asOwner = (method: string, path: string, body?: unknown) => call(scene.owner, method, path, body);
  const read = async (path: string, as = scene.owner) => (await call(as, "GET", path)).body;
  const idOf = async (username: string) =>
    (await scene.prisma.user.findUniqueOrThrow({ where: { username } })).id;

  return Object.assign(scene, {
    call,
    asOwner,
    read,
    idOf,
    restart: () => scene.tested.stop().then(open),
    audited: async (query = ""): Promise<AuditEntry[]> => (await read(`audit?${query}`)).entries,
    statusOf: async (as: string) => (await call(as, "GET", "session")).status,

    /** A signed-in person whose password is not confirmed. */
    async person(rights = everywhere("viewer"), name = newName()) {
      const cookie = await scene.tested.addPerson(scene.owner, name, rights);
      return { name, cookie, id: await idOf(name) };
    },
    async invite(name = newName(), rights = everywhere("viewer"), as = scene.owner) {
      const { body } = await call(as, "POST", "invitations", { name, rights });
      return { id: String(body.id), secret: secretOf(body), body };
    },
    passwordLink: async (id: string) => secretOf((await asOwner("POST", `people/${id}/password-links`)).body),
    accept: (secret: string, password = PASSWORD) =>
      call("", "POST", "invitation-acceptances", { secret, password }),
    disable: (id: string, disabled = true) => asOwner("PUT", `people/${id}/disabled`, { disabled }),
    setRights: (id: string, rights: unknown, as = scene.owner) =>
      call(as, "PUT", `people/${id}/rights`, rights),

    makeToken(as: string, changes: object = {}, kind: "api" | "service" = "api") {
      const usual = { name: newName(), rights: everywhere("administrator"), dangerous: false, validDays: 1 };
      return call(as, "POST", `${kind}-tokens`, { ...usual, ...changes });
    },

    /** Posts to a route below /api/auth/. `cookie` has the cookies that the answer sets. */
    async postAuth(path: string, body: object, cookie = "", more: Record<string, string> = {}) {
      const { url } = scene.tested;
      const answer = await fetch(`${url}/api/auth/${path}`, {
        method: "POST",
        headers: { "content-type": "application/json", origin: url, cookie, ...more },
        body: JSON.stringify(body),
      });
      const { status, headers } = answer;
      const set = headers.getSetCookie().map((each) => each.split(";")[0] ?? "");
      const text = await answer.text();
      const cookies = set.filter((each) => !each.endsWith("=")).join("; ");
      return { status, headers, cookie: cookies, text, body: text ? JSON.parse(text) : {} };
    },

    async joinServer(name: string, machineId?: string) {
      const { tested, owner } = scene;
      const { secret } = await tested.joinSecret(owner);
      return joinAs(tested.agentPort, tested.parts.authority.certificatePem, secret, name, machineId);
    },
  });
}

/** The same with a cluster whose agents are not connected. */
export function consoleWithCluster(start?: () => Promise<ConsoleUnderTest>) {
  const scene = Object.assign(consoleWithOwner(start), { clusterId: "", servers: [] as string[] });
  beforeAll(async () => {
    ({ clusterId: scene.clusterId, servers: scene.servers } = await joinedCluster(scene.tested, scene.owner));
  });
  const operate = (as: string, request: object) =>
    scene.call(as, "POST", "operations", { id: randomUUID(), clusterId: scene.clusterId, ...request });
  return Object.assign(scene, { operate });
}
