import { expect, it } from "vitest";
import { SeenItems } from "@/features/notifications/server/seen-items";
import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

const T = 1_000_000;
const untested: Attention = {
  id: "fence-device-untested:power",
  kind: "fence-device-untested",
  level: "at-risk",
  since: null,
  about: { kind: "fence-device", name: "power" },
  causes: [],
  remedies: [],
  acknowledged: null,
  phrase: { code: "attention.fence-device-untested", params: {}, fallback: "" },
};
const cluster = (state: ClusterState["state"], attention: Attention[]) =>
  ({ state, attention, resources: {}, applications: {} }) as unknown as ClusterState;

it("knows nothing until agents are back after a start, then since when each item is there", () => {
  const seen = new SeenItems(T);
  expect(seen.look(cluster("unknown", []), T + 1000)).toBeNull();
  expect(seen.look(cluster("up", [untested]), T + 3000)).toBeNull();
  expect(seen.look(cluster("up", [untested]), T + 9000)).toMatchObject([
    { begin: T + 3000, fromStart: true },
  ]);
  const later = { ...untested, id: "fence-device-untested:other" };
  const items = seen.look(cluster("up", [untested, later]), T + 3_600_000);
  expect(items?.[1]).toMatchObject({ begin: T + 3_600_000, fromStart: false });
});

it("keeps items that ended a moment ago, and all items while no agent reports the cluster", () => {
  const seen = new SeenItems(T - 60_000);
  seen.look(cluster("up", [untested]), T);
  expect(seen.look(cluster("up", []), T + 2000)).toMatchObject([{ lingers: true }]);
  expect(seen.look(cluster("unknown", []), T + 60_000)).toMatchObject([{ lingers: true }]);
  expect(seen.look(cluster("up", []), T + 61_000)).toEqual([]);
});

it("keeps a risk that turned into another problem of the same object, until that one ends", () => {
  const seen = new SeenItems(T - 60_000);
  const failed: Attention = { ...untested, id: "fence-device-failed:power", kind: "fence-device-failed" };
  seen.look(cluster("up", [untested]), T);
  seen.look(cluster("up", [failed]), T + 1000);
  expect(seen.look(cluster("up", [failed]), T + 60_000)?.map(({ id }) => id)).toEqual([
    untested.id,
    failed.id,
  ]);
  expect(seen.look(cluster("up", []), T + 70_000)).toEqual([]);
});
