import { io, type Socket } from "socket.io-client";
import { afterAll, beforeAll } from "vitest";
import type { Rights } from "@/protocol/role-order";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

export const everywhere = (role: Rights["console"]): Rights => ({ console: role, clusters: {} });
let names = 0;
export const newName = () => `person${++names}`;

/** Starts a console with a cluster for the tests of this file, and stops it after them. `owner` is an owner's session. */
export function consoleWithPeople() {
  let tested: ConsoleUnderTest;
  let owner: string;
  let clusterId: string;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    owner = await tested.signIn();
    await tested.confirmAll();
    ({ clusterId } = await joinedCluster(tested, owner));
  }, 60_000);
  afterAll(() => tested?.stop());

  const idOf = async (name: string): Promise<string> => {
    const { body } = await tested.call("GET", "/api/v1/people", owner);
    return body.find((each: { name: string }) => each.name === name)?.id ?? "";
  };
  const invite = async (name: string, rights = everywhere("viewer")) => {
    const { body } = await tested.call("POST", "/api/v1/invitations", owner, { name, rights });
    return { id: String(body.id), secret: String(body.path ?? "").split("#")[1] ?? "", body };
  };
  const accept = (secret: string, password: string) =>
    tested.call("POST", "/api/v1/invitation-acceptances", "", { secret, password });
  const statusOf = async (cookie: string) => (await tested.call("GET", "/api/v1/session", cookie)).status;
  const watch = async (cookie: string): Promise<{ socket: Socket; isCut: () => boolean }> => {
    const socket = io(tested.url, {
      path: "/live",
      extraHeaders: { cookie },
      transports: ["websocket"],
      reconnection: false,
      forceNew: true,
    });
    let cut = false;
    socket.once("disconnect", () => {
      cut = true;
    });
    await new Promise((resolve) => socket.once("snapshot", resolve));
    return { socket, isCut: () => cut };
  };

  return {
    get tested() {
      return tested;
    },
    get owner() {
      return owner;
    },
    get clusterId() {
      return clusterId;
    },
    idOf,
    invite,
    accept,
    statusOf,
    watch,
  };
}
