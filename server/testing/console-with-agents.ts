import type { Socket } from "socket.io-client";
import { onTestFinished } from "vitest";
import type { JoinTokenRequest } from "@/protocol/join-tokens";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";
import { connect, type Identity, joinAs } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** `consoleWithOwner` for tests that play the agents themselves. */
export function consoleWithAgents(settings: Record<string, string> = {}) {
  const scene = consoleWithOwner(() => ConsoleUnderTest.start(settings));
  const ca = () => scene.tested.parts.authority.certificatePem;
  return Object.assign(scene, {
    state: async () => (await scene.read("state")).state,
    operate: (request: object) =>
      scene.asOwner("POST", "operations", { id: crypto.randomUUID(), ...request }),
    joinSecret: (asked?: Partial<JoinTokenRequest>) => scene.tested.joinSecret(scene.owner, asked),
    joinWith: (secret: string, hostname: string, machineId?: string) =>
      joinAs(scene.tested.agentPort, ca(), secret, hostname, machineId),
    joinCluster: (options?: Parameters<typeof joinedCluster>[2]) =>
      joinedCluster(scene.tested, scene.owner, options),
    /** Like `connect`. The connection ends with the test. */
    async connectAgent(
      identity: Partial<Identity> = {},
      greeting?: object,
      listen?: (socket: Socket) => void,
    ) {
      const socket = await connect(scene.tested.agentPort, ca(), identity, greeting, listen);
      onTestFinished(() => void socket.close());
      return socket;
    },
  });
}
