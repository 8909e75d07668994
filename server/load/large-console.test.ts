import { randomUUID } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { io } from "socket.io-client";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { consoleToBrowser } from "@/protocol/browser-messages";
import { type JoinParts, joinServer } from "@/server/agents/join-server";
import { ServerRegistry } from "@/server/agents/server-registry";
import { createJoinTokens } from "@/server/identity/join-tokens";
import { compactHeard } from "@/server/live/compact-messages";
import { LiveState } from "@/server/live/live-state";
import { MANY_SERVERS, MAX_SERVERS } from "@/server/load/limits";
import { LoadWatch } from "@/server/load/load-watch";
import { createLog } from "@/server/log";
import { joinAs, makeRequest } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

let tested: ConsoleUnderTest;
let cookie: string;

beforeAll(async () => {
  tested = await ConsoleUnderTest.start();
  cookie = await tested.signIn();
  for (const site of ["north", "south"]) {
    const uses = MANY_SERVERS / 2 + 1;
    const { secret } = await tested.joinSecret(cookie, { uses });
    for (let index = 0; index < uses; index++)
      await joinAs(tested.agentPort, tested.parts.authority.certificatePem, secret, `${site}${index}`);
  }
  tested.parts.live.flush();
}, 180_000);
afterAll(() => tested?.stop());

/** Name and content of the first message. */
function firstMessage(as: string, auth: object) {
  const socket = io(tested.url, {
    path: "/live",
    extraHeaders: { cookie: as },
    auth,
    transports: ["websocket"],
    forceNew: true,
  });
  onTestFinished(() => void socket.close());
  const messages: { name: string; message: unknown }[] = [];
  socket.onAny((name, message) => messages.push({ name, message }));
  return eventually("a message", () => messages[0], 30);
}

it("only clients that ask for it get a packed snapshot, and nobody gets more than their rights allow", async () => {
  const { clusterId, servers } = await joinedCluster(tested, cookie);
  const viewer = await tested.addPerson(cookie, "viewer", {
    console: null,
    clusters: { [clusterId]: "viewer" },
  });
  const [plain, compact, limited] = await Promise.all([
    firstMessage(cookie, {}),
    firstMessage(cookie, { compact: true }),
    firstMessage(viewer, { compact: true }),
  ]);
  const serversIn = (snapshot: unknown) =>
    Object.keys(consoleToBrowser.snapshot.parse(snapshot).state.servers);
  const { gzip, you } = consoleToBrowser.packed.parse(compact.message);
  expect(serversIn({ ...JSON.parse(gunzipSync(gzip).toString()), you })).toEqual(serversIn(plain.message));
  expect(serversIn(limited.message)).toEqual(servers);
}, 60_000);

it("a compact pulse never makes an agent look heard later than it was", () => {
  const heard = Object.entries({ silent: 2000, older: 9100, newer: 9900 });
  expect(compactHeard(heard, 10_000)).toEqual({ heard: { silent: 2000 }, othersHeardAt: 9100 });
});

it("a busy console slows its background work at once, warns after 30 seconds, and recovers", () => {
  const live = new LiveState({ ...tested.parts.live.current, attention: [] });
  const load = new LoadWatch(live);
  load.close();
  const after = (utilization: number, seconds: number) => {
    load.take(utilization, seconds);
    return [load.pauseMs, ...live.current.attention.map(({ kind }) => kind)];
  };
  expect(after(1, 29)).toEqual([250]);
  expect(after(1, 1)).toEqual([250, "console-overloaded"]);
  expect(after(0.5, 29)).toEqual([25, "console-overloaded"]);
  expect(after(0.5, 1)).toEqual([25]);
});

it("at the limit a new server is refused without using up the join line, and a known one may join again", async () => {
  const { database, authority } = tested.parts;
  await database.prisma.server.createMany({
    data: Array.from({ length: MAX_SERVERS - (await database.prisma.server.count()) }, (_, index) => ({
      ...{ id: randomUUID(), hostname: `more${index}`, joinedAt: new Date() },
      ...{ certificateFingerprint: `${index}`, certificateExpiresAt: new Date() },
    })),
  });
  const parts: JoinParts = {
    ...{ authority, audit: { join: async () => {} }, isHeard: () => false, replaced: () => {} },
    servers: await ServerRegistry.open(database, authority),
    tokens: createJoinTokens(database, authority, () => ({ host: "localhost", port: 0 })),
  };
  const { secret } = await tested.joinSecret(cookie);
  const request = { secret, machineId: null, certificateRequest: (await makeRequest()).requestPem };
  const join = (hostname: string) =>
    joinServer(parts, { ...request, hostname }, "127.0.0.1", createLog("silent"));
  await expect(join("new")).rejects.toThrow("already has 4000 servers");
  await expect(join("north0")).resolves.toHaveProperty("certificate");
}, 60_000);
