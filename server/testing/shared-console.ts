import type { Socket } from "socket.io-client";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import type { JoinTokenRequest } from "@/protocol/join-tokens";
import { connect, type Identity, joinAs } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** Starts one console for the tests of this file or `describe`, and acts on it as its owner. */
export function sharedConsole(settings: Record<string, string> = {}) {
  let tested: ConsoleUnderTest;
  let cookie: string;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start(settings);
    cookie = await tested.signIn();
    await tested.confirmAll();
  }, 60_000);
  afterAll(() => tested?.stop());

  const ca = () => tested.parts.authority.certificatePem;
  /** `path` follows /api/v1/. */
  const call = (method: string, path: string, body?: unknown, as = cookie) =>
    tested.call(method, `/api/v1/${path}`, as, body);
  const joinSecret = (asked?: Partial<JoinTokenRequest>) => tested.joinSecret(cookie, asked);
  const joinWith = (secret: string, hostname: string, machineId?: string) =>
    joinAs(tested.agentPort, ca(), secret, hostname, machineId);
  return {
    get tested() {
      return tested;
    },
    get cookie() {
      return cookie;
    },
    get parts() {
      return tested.parts;
    },
    call,
    state: async () => (await call("GET", "state")).body.state,
    operate: (request: object) => call("POST", "operations", { id: crypto.randomUUID(), ...request }),
    joinSecret,
    joinWith,
    joinNew: async (hostname: string, machineId?: string) =>
      joinWith((await joinSecret()).secret, hostname, machineId),
    joinCluster: (options?: Parameters<typeof joinedCluster>[2]) => joinedCluster(tested, cookie, options),
    /** Like `connect`. The connection ends with the test. */
    async connectAgent(
      identity: Partial<Identity> = {},
      greeting?: object,
      listen?: (socket: Socket) => void,
    ) {
      const socket = await connect(tested.agentPort, ca(), identity, greeting, listen);
      onTestFinished(() => void socket.close());
      return socket;
    },
  };
}
