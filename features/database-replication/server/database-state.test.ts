import { expect, it } from "vitest";
import type { CopyReport, Hazard } from "@/features/database-replication/protocol";
import {
  concludeDatabase,
  gapOf,
  type Witnessed,
} from "@/features/database-replication/server/database-state";
import { standbyReport } from "@/features/database-replication/testing/standby-report";

const standby = standbyReport({ hazards: [] });
const primary: CopyReport = {
  ...standby,
  role: "primary",
  standbys: [{ node: "bravo", isGranted: true, lagSeconds: 0, lagBytes: 0, logBytes: 0 }],
};
const having = (report: CopyReport, kind: Hazard["kind"], effect: Hazard["effect"]) => ({
  report: { ...report, hazards: [{ kind, effect, name: "", value: "", wanted: "", file: "" }] },
});
const stale = { report: { ...standby, isEligible: false } };
const conclude = (alpha: Partial<Witnessed>, bravo: Partial<Witnessed>) =>
  concludeDatabase({ name: "Shop", engine: "postgresql", mode: "synchronous", groups: [] }, [
    { node: "alpha", role: "primary", report: primary, ...alpha },
    { node: "bravo", role: "standby", report: standby, ...bravo },
  ]);

it.each<[string, Partial<Witnessed>, Partial<Witnessed>, string, number | null]>([
  ["all agree", {}, {}, "protected", 0],
  [
    "the primary is still asynchronous",
    { report: { ...primary, isSynchronous: false } },
    {},
    "protected",
    15,
  ],
  ["some commits do not wait", having(primary, "override", "weakens"), {}, "alone", null],
  ["the standby lacks an extension", {}, having(standby, "no-extension", "weakens"), "alone", null],
  ["the contents are not checked yet", having(primary, "unsurveyed", "weakens"), {}, "unknown", null],
  ["a service is enabled at boot", {}, having(standby, "starts-at-boot", "notice"), "protected", 0],
  [
    "an older agent reads no settings (L3)",
    { report: { ...primary, hazards: undefined } },
    {},
    "unknown",
    null,
  ],
  ["the standby has given up", {}, stale, "alone", null],
  ["the standby stopped after its last report", {}, { role: null }, "alone", null],
  [
    "the primary grants nothing, and the standby is silent",
    { report: { ...primary, standbys: [] } },
    { report: null },
    "alone",
    null,
  ],
  ["a granted standby is silent", {}, { report: null }, "unknown", null],
  ["the primary is silent", { report: null }, {}, "unknown", null],
  ["a promotion is due", { role: null }, {}, "unknown", null],
  ["only a stale standby runs", { role: null }, stale, "no-primary", null],
  ["only a node without a copy runs", { role: null }, { report: null, record: null }, "no-primary", null],
  ["nothing runs", { role: null }, { role: null }, "offline", null],
])("concludes the protection when %s", (_when, alpha, bravo, state, lossSeconds) => {
  expect(conclude(alpha, bravo)).toMatchObject({ state, lossSeconds });
});

it.each<[string, Partial<Witnessed>, string | undefined]>([
  ["is current", {}, undefined],
  ["has given up", stale, "reason.database-behind"],
  ["lacks an extension", having(standby, "no-extension", "weakens"), "database-hazard.no-extension"],
  [
    "has a new setting that a switch-over brings into force",
    having(standby, "differs", "weakens"),
    undefined,
  ],
])("judges a planned move to a standby that %s (L1)", (_when, bravo, code) => {
  const { copies } = conclude({}, bravo);
  expect(copies.slice(1).map((copy) => gapOf("Shop", copy)?.reason.code)).toEqual([code]);
});
