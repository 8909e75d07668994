import { describe, expect, it } from "vitest";
import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { compile } from "@/compiler/compile";
import { WITNESS_SYNC_TIMEOUT_MS } from "@/compiler/corosync-conf/witness-votes";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { clusterOptionsOf } from "@/compiler/editing/cluster-objects";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { fenceAttemptSeconds } from "@/compiler/editing/fence-timeouts";
import { dangersOf, requireSafe } from "@/compiler/safety/check-safety";
import { goBack } from "@/compiler/safety/go-back";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { withoutWatchdog, withWatchdog } from "@/features/watchdog-fencing/compiler/with-watchdog";
import { armed, refusalOf, unfenced, withDevice } from "@/features/watchdog-fencing/testing/example-cluster";
import { WATCHDOG_SECONDS, watchdogTimeouts } from "@/features/watchdog-fencing/timeouts";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { timingSchema } from "@/protocol/timing";

const OPTION = "stonith-watchdog-timeout";
function change(before: Definition, edit: Edit): Definition {
  const after = withNodesFollowed(before, applyEdit(before, edit));
  requireSafe(before, after);
  return after;
}
const token = (tokenMs: number): Edit => ({
  type: "set-detection-timing",
  timing: timingSchema.parse({ tokenMs }),
});
const option = (name: string, value: string | null): Edit => ({
  type: "set-cluster-options",
  options: { [name]: value },
});
const levelsOf = ({ configuration }: Definition) =>
  (configuration.fencingLevels ?? []).flatMap((level) =>
    !isNative(level) && level.target === "alpha" ? `${level.index} ${level.devices}` : [],
  );
const onDisk = withReplicatedDisk(armed, { group: "Orders", minor: 0, mountPoint: "/srv/orders" });

describe("watchdog fencing", () => {
  it("waits longer than a node needs to learn of its loss and to reset", () => {
    const sync = WITNESS_SYNC_TIMEOUT_MS / 1000;
    expect(WATCHDOG_SECONDS).toBeGreaterThan(sync);
    expect(watchdogTimeouts({ tokenMs: 300, consensusMs: 150 }).waitSeconds).toBeGreaterThanOrEqual(
      Math.max(2 * WATCHDOG_SECONDS, sync + 5 + WATCHDOG_SECONDS),
    );
  });

  it("counts as fencing for a replicated disk, and cannot be switched off below it", () => {
    expect(dangersOf(onDisk)).toEqual([]);
    expect(refusalOf(() => requireSafe(onDisk, withoutWatchdog(onDisk)))).toBe("safety.data-without-fencing");
  });

  it("leaves no option behind", () => {
    expect(compile(withoutWatchdog(armed), "masked")).toEqual(compile(unfenced, "masked"));
  });

  it("follows the detection timing, as far as a replicated disk waits", () => {
    const slow = change(onDisk, token(30_000));
    expect([slow, change(armed, token(50_000))].map((each) => clusterOptionsOf(each)[OPTION])).toEqual([
      "23s",
      "26s",
    ]);
    expect(compile(slow, "masked").configuration).toMatch(/id="Orders-Files[^>]*monitor[^>]*timeout="105s"/);
    expect(refusalOf(() => change(onDisk, token(31_000)))).toBe("safety.watchdog-too-slow");
  });

  it("is the last level behind a device, and keeps fencing on without it", () => {
    const behind = withWatchdog(withDevice);
    expect(levelsOf(behind)).toEqual(["1 Power", "2 watchdog"]);
    expect(clusterOptionsOf(behind)["stonith-timeout"]).toBe("138s");
    expect(fenceAttemptSeconds(behind, "alpha", "reboot")).toBe(193);
    expect(fenceDeviceProperties(behind, "Power").levels.alpha).toEqual([]);
    const twice = change(behind, {
      type: "set-fencing-levels",
      node: "alpha",
      levels: [["Power"], ["Power"]],
    });
    expect(levelsOf(twice)).toEqual(["1 Power", "2 Power", "3 watchdog"]);
    expect(levelsOf(withoutWatchdog(twice))).toEqual(["1 Power", "2 Power"]);
    const alone = change(behind, { type: "remove-fence-device", device: "Power", confirmNoFencing: null });
    expect([levelsOf(alone), clusterOptionsOf(alone)["stonith-enabled"]]).toEqual([[], "true"]);
  });

  it.each<[string, Edit, string]>([
    ["a shorter timeout", option(OPTION, "11"), "option"],
    ["a negative timeout", option(OPTION, "-1"), "option"],
    ["the option's newer name", option("fencing-watchdog-timeout", "5"), "option"],
    ["a short stonith-timeout", option("stonith-timeout", "20s"), "option"],
    ["another policy without quorum", option("no-quorum-policy", "ignore"), "option"],
    [
      "a second set in XML",
      {
        type: "set-element",
        section: "crm_config",
        id: null,
        xml: `<cluster_property_set id="more"><nvpair id="short" name="${OPTION}" value="5"/></cluster_property_set>`,
      },
      "option",
    ],
    ["the removal of the witness", { type: "set-witness", witness: null }, "votes"],
    ["fencing off", { type: "set-fencing", enabled: false, confirmNoFencing: "Shop" }, "fencing-off"],
  ])("refuses %s (L1)", (_, edit, code) => {
    expect(refusalOf(() => change(armed, edit))).toBe(`safety.watchdog-${code}`);
  });

  it("refuses the removal of the timeout, with or without a device (L1)", () => {
    const refusals = [armed, withWatchdog(withDevice)].map((each) =>
      refusalOf(() => change(each, option(OPTION, null))),
    );
    expect(refusals).toEqual(["safety.node-unfenceable", "safety.watchdog-option"]);
  });

  it("refuses the eviction of one of two nodes", () => {
    expect(refusalOf(() => requireSafe(armed, withoutNode(armed, "beta")))).toBe("safety.watchdog-votes");
  });

  it("repairs a timeout of other tools with the next change", () => {
    const found = applyEdit(armed, option(OPTION, "11"));
    expect(clusterOptionsOf(change(found, option("batch-limit", "5")))[OPTION]).toBe("23s");
  });

  it.each([
    ["on", armed, withDevice],
    ["off", withDevice, armed],
    ["at its timeout", change(armed, token(50_000)), armed],
  ])("stays %s with Go Back (L1)", (_, now, earlier) => {
    const after = withNodesFollowed(now, goBack(now, earlier));
    expect([after.watchdogFencing, clusterOptionsOf(after)]).toEqual([
      now.watchdogFencing,
      clusterOptionsOf(now),
    ]);
  });
});
