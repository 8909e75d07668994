import { expect, it } from "vitest";
import { awaitLateAgents } from "@/server/agents/late-agents";

it.each([
  ["waits for an agent that has just missed a pulse", true, 3000, true],
  ["does not wait for an agent whose connection has ended", false, 3000, false],
  ["does not wait for an agent that has long been silent", true, 60_000, false],
])("an operation %s", async (_, hasConnection, silentMs, isHeardAgain) => {
  let looks = 0;
  const hub = {
    isReachable: () => ++looks > 3,
    greetingOf: () => (hasConnection ? ({} as never) : null),
    heardAt: () => Date.now() - silentMs,
  };
  await awaitLateAgents(hub, ["alpha"]);
  expect(hub.isReachable()).toBe(isHeardAgain);
});
