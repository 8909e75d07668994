import { describe, expect, it } from "vitest";
import { alertEvent } from "@/agent/events/alert-event";

const finished = { kind: "resource", node: "alpha", rsc: "vm", interval: "0", timestamp_epoch: "5" };
const succeeded = { rc: "0", target_rc: "0", status: "0" };
const resource = (task: string, more: Record<string, string> = {}) =>
  alertEvent({ ...finished, ...succeeded, task, ...more }, 0);

describe("an alert of Pacemaker", () => {
  it("reports a failed check, but not one that Pacemaker cancelled", () => {
    const failed = { interval: "10000", rc: "7" };
    expect(resource("monitor", failed)).toMatchObject({ kind: "resource-failed", resource: "vm" });
    expect(resource("monitor", { ...failed, status: "1" })).toBeNull();
  });

  it("of a live migration says where the resource runs now", () => {
    expect(resource("migrate_to")).toBeNull();
    expect(resource("migrate_from")).toMatchObject({ kind: "resource-started", node: "alpha" });
  });

  it("calls only a node that was switched off or restarted fenced", () => {
    const kinds = ["off", "reboot", "on"].map(
      (task) => alertEvent({ kind: "fencing", node: "alpha", task, rc: "0" }, 1)?.kind,
    );
    expect(kinds).toEqual(["fenced", "fenced", "other"]);
  });
});
