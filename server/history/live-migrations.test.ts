import { expect, it } from "vitest";
import type { NumberedEvent } from "@/server/history/first-reports";
import { incidentsOf } from "@/server/history/incidents";
import { lastFailover } from "@/server/history/last-failover";
import { withoutMigratedStops } from "@/server/history/live-migrations";

const group = { name: "vm", resources: ["vm"] };
const event = (at: number, kind: string, node: string, params = {}): NumberedEvent => ({
  id: at,
  at,
  kind,
  node,
  resource: kind.startsWith("resource") ? "vm" : null,
  params,
  durationMs: 50,
});
/** As Pacemaker reports it: the old node stops its instance after the new one has taken over. */
const migrated = [
  event(100, "resource-started", "alpha"),
  event(1000, "resource-started", "bravo", { task: "migrate_from" }),
  event(1100, "resource-stopped", "alpha"),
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
  const crash = [event(5000, "node-lost", "bravo"), event(6000, "resource-started", "alpha")];
  const [incident] = incidentsOf(withoutMigratedStops([...migrated, ...crash]), { groups: [group] });
  expect(incident).toMatchObject({ subject: "bravo", outcome: "failed-over", groups: [{ name: "vm" }] });
});

it("a stop on its new node is one", () => {
  const events = [...migrated, event(9000, "resource-stopped", "bravo")];
  expect(withoutMigratedStops(events).at(-1)).toMatchObject({ kind: "resource-stopped", node: "bravo" });
});
