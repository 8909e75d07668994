import { expect, it } from "vitest";
import { incidentsOf } from "@/server/history/incidents";
import { lastFailover } from "@/server/history/last-failover";
import { withoutMigratedStops } from "@/server/history/live-migrations";
import { event, started, stopped } from "@/server/history/testing/sample-events";

const group = { name: "vm", resources: ["vm"] };
/** As Pacemaker reports it: the old node stops its instance after the new one has taken over. */
const migrated = [
  started(100, "alpha", "vm"),
  event(1000, "resource-started", "bravo", "vm", { task: "migrate_from" }),
  stopped(1100, "alpha", "vm"),
];

it("a live migration is a move without an outage", () => {
  const events = withoutMigratedStops(migrated);
  expect(incidentsOf(events, { groups: [group] })).toEqual([]);
  expect(lastFailover(events, group, [])).toMatchObject({
    from: "alpha",
    to: "bravo",
    kind: "move",
    outageMs: 0,
  });
});

it("a crash after it is shown with the group that ran there", () => {
  const crash = [event(5000, "node-lost", "bravo"), started(6000, "alpha", "vm")];
  const [incident] = incidentsOf(withoutMigratedStops([...migrated, ...crash]), { groups: [group] });
  expect(incident).toMatchObject({ subject: "bravo", outcome: "failed-over", groups: [{ name: "vm" }] });
});

it("a stop on its new node is one", () => {
  const events = [...migrated, stopped(9000, "bravo", "vm")];
  expect(withoutMigratedStops(events).at(-1)).toMatchObject({ kind: "resource-stopped", node: "bravo" });
});
