import { expect, test } from "vitest";
import { incidentLanes } from "@/components/history/incident-lanes";
import type { HistoryEntry, Incident, Timeline } from "@/protocol/history";

const entry = (at: number, kind: string, node: string, resource: string | null, durationMs = 0) =>
  ({
    source: "event",
    at,
    event: { kind, node, reporter: "bravo", resource, durationMs },
  }) as unknown as HistoryEntry;
const incident = {
  kind: "node",
  node: "alpha",
  subject: "alpha",
  rejoinedAt: 900,
  phases: [
    { phase: "lost", at: 100, ms: null },
    { phase: "declared", at: 150, ms: 50 },
    { phase: "fenced", at: 300, ms: 150 },
  ],
} as unknown as Incident;
const window = { from: 0, to: 1000 };
const told = (entries: HistoryEntry[], timeline?: Timeline) =>
  Object.fromEntries(
    incidentLanes(incident, entries, window, timeline).map(({ name, parts }) => [
      name,
      parts.map(({ from, state, owner }) => [from, state, ...(owner ? [owner] : [])]),
    ]),
  );

test("a crash: the node and what ran on it, by events alone; nothing is claimed of others", () => {
  const entries = [
    entry(600, "resource-started", "bravo", "Web", 100),
    entry(300, "fenced", "alpha", null),
    entry(150, "node-lost", "alpha", null),
  ];
  expect(told(entries)).toEqual({
    alpha: [
      [0, null],
      [100, "unknown"],
      [150, "fencing"],
      [300, "down"],
      [900, "up"],
    ],
    bravo: [[0, null]],
    Web: [
      [0, "online", "alpha"],
      [150, "unknown"],
      [300, "offline"],
      [500, "online-pending", "bravo"],
      [600, "online", "bravo"],
    ],
  });
});

test("nodes have the states of the timeline above, and those of events where the console did not watch", () => {
  const timeline = {
    from: 0,
    to: 1000,
    keptFrom: 0,
    completeFrom: 0,
    lanes: [
      { kind: "node", name: "alpha", parts: [{ from: 0, to: 120, state: "up" }] },
      { kind: "node", name: "bravo", parts: [{ from: 0, to: 1000, state: "up" }] },
    ],
  } satisfies Timeline;
  const entries = [entry(600, "resource-started", "bravo", "Web"), entry(300, "fenced", "alpha", null)];
  expect(told(entries, timeline)).toMatchObject({
    alpha: [
      [0, "up"],
      [120, "unknown"],
      [150, "fencing"],
      [300, "down"],
      [900, "up"],
    ],
    bravo: [[0, "up"]],
  });
});

test("a failed start on another node: until then the resource was on the node that crashed", () => {
  const entries = [
    entry(350, "resource-failed", "bravo", "Web"),
    entry(600, "resource-started", "charlie", "Web"),
  ];
  expect(told(entries).Web).toMatchObject([
    [0, "online", "alpha"],
    [150, "unknown"],
    [300, "offline"],
    [350, "failed", "bravo"],
    [600, "online", "charlie"],
  ]);
});

test("a failure: stopping and starting take the time the nodes measured", () => {
  const entries = [
    entry(200, "resource-failed", "alpha", "Web"),
    entry(400, "resource-stopped", "alpha", "Web", 100),
    entry(700, "resource-started", "alpha", "Web", 50),
  ];
  expect(told(entries).Web).toEqual([
    [0, "online", "alpha"],
    [200, "failed", "alpha"],
    [300, "offline-pending", "alpha"],
    [400, "offline"],
    [650, "online-pending", "alpha"],
    [700, "online", "alpha"],
  ]);
});
