import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { gunzipSync } from "node:zlib";
import { io } from "socket.io-client";
import { beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import { consoleToBrowser } from "@/protocol/browser-messages";
import { createAgentServer } from "@/server/agents/agent-server";
import { createAgentSocket } from "@/server/agents/agent-socket";
import { type JoinParts, joinServer } from "@/server/agents/join-server";
import { ServerRegistry } from "@/server/agents/server-registry";
import { createJoinTokens } from "@/server/identity/join-tokens";
import { compactHeard } from "@/server/live/compact-messages";
import { LiveState } from "@/server/live/live-state";
import { MANY_SERVERS, MAX_SERVERS } from "@/server/load/limits";
import { LoadWatch } from "@/server/load/load-watch";
import { createLog } from "@/server/log";
import { closed, portOf } from "@/server/start/ports";
import { connect, makeRequest } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const scene = consoleWithAgents();
const { joinSecret, joinWith, joinCluster } = scene;

beforeAll(async () => {
  for (const site of ["north", "south"]) {
    const uses = MANY_SERVERS / 2 + 1;
    const { secret } = await joinSecret({ uses });
    for (let index = 0; index < uses; index++) await joinWith(secret, `${site}${index}`);
  }
  scene.tested.parts.live.flush();
}, 180_000);

/** Adds servers to the database alone. */
async function fillUpTo(count: number): Promise<void> {
  const { server } = scene.prisma;
  const ids = Array.from({ length: count - (await server.count()) }, () => randomUUID());
  await server.createMany({
    data: ids.map((id) => ({
      id,
      hostname: `more-${id}`,
      joinedAt: new Date(),
      certificateFingerprint: id,
      certificateExpiresAt: new Date(),
    })),
  });
}

/** Name and content of the first message. */
function firstMessage(as: string, auth: object) {
  const socket = io(scene.tested.url, {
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
  const { clusterId, servers } = await joinCluster();
  const viewer = await scene.tested.addPerson(scene.owner, "viewer", {
    console: null,
    clusters: { [clusterId]: "viewer" },
  });
  const [plain, compact, limited] = await Promise.all([
    firstMessage(scene.owner, {}),
    firstMessage(scene.owner, { compact: true }),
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
  expect(compactHeard(heard, 10_000, 1000)).toEqual({ heard: { silent: 2000 }, othersHeardAt: 9100 });
});

it("a console that starts with over a thousand servers asks for fewer pulses, and waits longer for them", async () => {
  const { database, authority } = scene.tested.parts;
  const identity = await scene.joinServer("paced");
  await fillUpTo(1001);
  const { server } = createAgentServer(authority);
  const agents = createAgentSocket(
    server,
    await ServerRegistry.open(database, authority),
    createLog("silent"),
  );
  onTestFinished(() => {
    agents.close();
    return closed(server);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const paces: unknown[] = [];
  const socket = await connect(
    portOf(server),
    authority.certificatePem,
    identity,
    { protocol: PROTOCOL_VERSION },
    (made) => made.on("pace", (pace) => paces.push(pace)),
  );
  onTestFinished(() => void socket.close());
  expect(await eventually("the pace", () => paces[0])).toEqual({ pulseEveryMs: 2000 });
  const isConnectedAfter = (ms: number) => {
    vi.setSystemTime((agents.hub.heardAt(identity.serverId) ?? 0) + ms);
    const isConnected = agents.hub.isConnected(identity.serverId);
    vi.useRealTimers();
    return isConnected;
  };
  expect([3500, 3501].map(isConnectedAfter)).toEqual([true, false]);
}, 60_000);

it("a busy console slows its background work at once, warns after 30 seconds, and recovers", () => {
  const live = new LiveState({ ...scene.tested.parts.live.current, attention: [] });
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
  const { database, authority } = scene.tested.parts;
  await fillUpTo(MAX_SERVERS);
  const parts: JoinParts = {
    authority,
    audit: { join: async () => {} },
    isHeard: () => false,
    replaced: () => {},
    servers: await ServerRegistry.open(database, authority),
    tokens: createJoinTokens(database, authority, () => ({ host: "localhost", port: 0 })),
  };
  const { secret } = await joinSecret();
  const request = { secret, machineId: null, certificateRequest: (await makeRequest()).requestPem };
  const join = (hostname: string) =>
    joinServer(parts, { ...request, hostname }, "127.0.0.1", createLog("silent"));
  await expect(join("new")).rejects.toThrow("already has 4000 servers");
  await expect(join("north0")).resolves.toHaveProperty("certificate");
}, 60_000);
