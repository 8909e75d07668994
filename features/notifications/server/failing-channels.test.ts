import { expect, it } from "vitest";
import { failingChannels } from "@/features/notifications/server/failing-channels";

const failing = { since: 0, error: "550 ops@example.com" };
const rowsOf = (channel: object, seconds: number) =>
  failingChannels([{ id: "1", name: "Mail", enabled: true, ...channel }], seconds * 1000);

it("a channel gets a row after a minute of failures, or at once if it cannot be read", () => {
  expect(rowsOf({ failing }, 59)).toEqual([]);
  expect(rowsOf({ failing }, 60)).toHaveLength(1);
  expect(rowsOf({ unreadable: true }, 0)).toHaveLength(1);
});

it("a channel that works or is switched off gets none, and no row has the service's answer", () => {
  expect([...rowsOf({}, 60), ...rowsOf({ failing, enabled: false }, 60)]).toEqual([]);
  expect(JSON.stringify(rowsOf({ failing }, 60))).not.toContain("example.com");
});
