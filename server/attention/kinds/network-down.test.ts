import { expect, it } from "vitest";
import { networkDown } from "@/server/attention/kinds/network-down";

/** The warnings at second `now` about a network that is down since second `since`. Beta began to join at second 100. */
const warnings = (since: number, now: number) =>
  networkDown({
    now: now * 1000,
    cluster: {
      nodes: { beta: { state: "joining", since: 100_000 } },
      networks: { private: { name: "private", state: "down", since: since * 1000 } },
    },
  } as never).length;

it("the links of a joining node get time to come up, but an older fault stays listed", () => {
  expect([warnings(100, 110), warnings(100, 131), warnings(50, 110)]).toEqual([0, 1, 1]);
});
