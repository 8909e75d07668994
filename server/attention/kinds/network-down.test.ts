import { describe, expect, it } from "vitest";
import { withNetworkWatch } from "@/compiler/editing/network-watch";
import { networkDown } from "@/server/attention/kinds/network-down";
import {
  attentionWhen,
  type Reported,
  stateWhen,
  webAddress,
} from "@/server/attention/testing/changed-reports";
import { ALPHA, BETA, sampleDefinition, sampleResource } from "@/server/clusters/sample-reports";

/** The warnings at second `now` about a network that is down since second `since`. Beta began to join at second 100. */
const warnings = (since: number, now: number) =>
  networkDown({
    now: now * 1000,
    cluster: {
      nodes: { beta: { state: "joining", since: 100_000 } },
      networks: { private: { name: "private", state: "down", since: since * 1000, links: [] } },
      interfaces: {},
      applications: {},
    },
  } as never).length;

it("the links of a joining node get time to come up, but an older fault stays listed", () => {
  expect([warnings(100, 110), warnings(100, 131), warnings(50, 110)]).toEqual([0, 1, 1]);
});

const watching = (...networks: string[]) => ({
  definition: withNetworkWatch(sampleDefinition, "Web", networks),
});

describe("beta has lost the cable of its clients and its agent", () => {
  const cut =
    (owner: string, held: string[] | null) =>
    ({ pacemaker, membership, report }: Reported, server: string) => {
      if (server === BETA) report.connected = false;
      const publicLink = sampleDefinition.networks.find(({ name }) => name === "Public")?.link ?? 0;
      for (const peer of membership.links[publicLink]?.peers ?? []) peer.connected = false;
      pacemaker.resources[0] = sampleResource("Address", owner);
      pacemaker.lostNetworks = held ? [{ node: "beta", subnet: "192.0.2.0/24", held }] : [];
    };

  it("one row names node and network, without advice to restart the agent", () => {
    const state = stateWhen(cut("alpha", []), watching("Public"));
    const rows = state.attention.filter(({ causedBy }) => !causedBy);
    expect(
      rows.map(({ level, phrase, causes }) => [level, ...[phrase, ...causes].map((each) => each.fallback)]),
    ).toEqual([
      [
        "at-risk",
        "The network Public is down on beta.",
        "beta has told the other nodes that it lost this network.",
        "The heartbeat continues on Private.",
      ],
    ]);
    // A row ranks as its worst consequence, and this one ranks above the rows about fencing and settings.
    expect(state.attention[0]).toMatchObject({ kind: "group-no-standby", causedBy: "network-down:Public" });
    expect(JSON.stringify(state.attention)).not.toContain("systemctl");
    expect(state.networks.Public?.reason?.fallback).toBe("Not working on beta.");
    expect([state.networks.Private?.state, state.interfaces["alpha/Public"]?.state]).toEqual(["up", "up"]);
  });

  it("the row keeps its age when a lost path turns out to be a lost cable", () => {
    const previous = stateWhen(cut("beta", []), watching("Public"));
    Object.assign(previous.networks.Public ?? {}, { state: "path-lost", since: 1000 });
    const rows = attentionWhen(cut("alpha", []), { ...watching("Public"), previous });
    expect(rows.find(({ kind }) => kind === "network-down")?.since).toBe(1000);
  });

  it.each([
    ["attention.stays-for-data", ["Web"], ["Public"]],
    ["attention.stays-no-standby", [], ["Public"]],
    ["attention.stays-unwatched", null, []],
  ])("a group that stays there is down, with the reason %s", (code, held, networks) => {
    const [row] = attentionWhen(cut("beta", held), watching(...networks));
    expect(row).toMatchObject({ id: "network-down:Public", level: "down", applications: ["Web"] });
    expect(row?.causes[0]?.code).toBe(code);
  });

  it("its last report of the address is no sign of another machine", () => {
    const found = attentionWhen((reported, server) => {
      cut("alpha", server === ALPHA ? [] : null)(reported, ALPHA);
      if (server === BETA) reported.report.host?.interfaces[0]?.addresses.push(webAddress);
    }, watching("Public"));
    expect(found.map(({ kind }) => kind)).toEqual(["network-down"]);
  });
});

it.each([true, false])(
  "a node that has crashed breaks no network while it is still a member (agent heard: %s)",
  (isHeard) => {
    const found = attentionWhen(({ membership, report }, server) => {
      if (server === BETA) report.connected = isHeard;
      else for (const peer of membership.links.flatMap(({ peers }) => peers)) peer.connected = false;
    });
    expect(found.map(({ kind }) => kind)).not.toContain("network-down");
  },
);
