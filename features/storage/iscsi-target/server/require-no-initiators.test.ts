import { expect, it } from "vitest";
import { TARGET_AGENT } from "@/features/storage/iscsi-target/protocol";
import { requireNoInitiators } from "@/features/storage/iscsi-target/server/require-no-initiators";

const target = "iqn.2026-01.example:lun";
const own = {
  name: "Target",
  type: TARGET_AGENT,
  state: "online",
  parameters: { target, file: "/srv/a/luns/lun" },
} as const;
const check =
  (from: string[] | null, change = {}) =>
  () =>
    requireNoInitiators(
      { mountPoint: "/srv/a", services: [] },
      { Target: { ...own, ...change } },
      from && { iscsiTargets: [{ target, initiators: [{ name: "client", from }] }] },
    );

it("refuses while an initiator is logged in to a LUN on this disk", () => {
  expect(check(["192.0.2.1"])).toThrow(/logged in to Target: client/);
  expect(check([])).not.toThrow();
  expect(check(["192.0.2.1"], { parameters: { target, file: "/srv/ab/lun" } })).not.toThrow();
});

it("refuses while the sessions are unknown, until the target is offline (L3)", () => {
  expect(check(null)).toThrow(/unknown/);
  expect(check([], { type: "ocf:heartbeat:iSCSILogicalUnit", parameters: { path: "/srv/a/lun" } })).toThrow(
    /unknown/,
  );
  expect(check(null, { state: "offline" })).not.toThrow();
});
