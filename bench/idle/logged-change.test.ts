import { expect, test } from "vitest";
import { firstChange, firstReportOf } from "@/bench/idle/logged-change";

const line = (time: string, text: string) =>
  `Dec 24 10:00:${time} alpha pacemaker-based     [96] (cib_perform_op) \tinfo: ${text}`;

test("the change is the first of a node's configuration, not one of the status before it", () => {
  const lines = [
    ...[
      line("01.000", "Diff: +++ 0.8.9 (null)"),
      line("01.000", "+  /cib/status/node_state[@id='1']:  @x=1"),
    ],
    ...[line("02.500", "Diff: --- 0.8.9 2"), line("02.500", "Diff: +++ 0.9.0 (null)")],
    ...[
      line("02.501", "+  /cib:  @epoch=9"),
      line("02.501", "++ /cib/configuration/nodes/node[@id='1']:  <x/>"),
    ],
    line("03.000", "Diff: +++ 0.10.0 (null)"),
  ].join("\n");
  expect(firstChange(lines, 2026)).toEqual({
    version: "0.9.0",
    at: Date.UTC(2026, 11, 24, 10, 0, 2, 500),
  });
  expect(() => firstChange(lines.slice(0, 200), 2026)).toThrow("no change");
});

test("the report of a change is the same host's first with that version or a later one", async () => {
  const report = (time: number, hostname: string, epoch?: string) =>
    JSON.stringify({ level: 20, time, serverId: "s", hostname, epoch, msg: "agent reports" });
  const log = [
    ...[report(1, "alpha", "0.9.12"), report(2, "bravo", "0.10.0"), report(3, "alpha")],
    ...['{"level":30,"time":4,"msg":"other"}', report(5, "alpha", "0.10.1"), report(6, "alpha", "0.10.2")],
  ].join("\n");
  expect(await firstReportOf({ version: "0.10.0", at: 0 }, "alpha", async () => log)).toBe(5);
});
