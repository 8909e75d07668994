import { expect, it } from "vitest";
import type { CopyRecord, CopyReport } from "@/features/database-replication/protocol";
import { dataSetOf } from "@/features/database-replication/server/copy-standings";
import {
  concludeDatabase,
  remembered,
  type Witnessed,
} from "@/features/database-replication/server/database-state";
import { standbyReport } from "@/features/database-replication/testing/standby-report";
import { shownStanding } from "@/protocol/application-health";

type Facts = Partial<Witnessed> & { isOff?: boolean };

const record = (facts: Partial<CopyRecord> = {}): CopyRecord => ({
  engine: "postgresql",
  members: ["alpha", "bravo"],
  generation: 5,
  wasPrimary: false,
  isIncomplete: false,
  currentAt: 100,
  writtenAt: null,
  successors: null,
  ...facts,
});
const report = (facts: Partial<CopyReport> = {}) =>
  standbyReport({ isEligible: false, timeline: "5", currentAt: 100, position: 1000, ...facts });
const off = (remembered?: CopyRecord): Facts => ({
  isOff: true,
  role: null,
  report: null,
  record: remembered,
});
const served = (facts: Partial<CopyRecord> = {}, position = 3000): Facts => ({
  record: record({ wasPrimary: true, ...facts }),
  report: report({ position, currentAt: 10, writtenAt: 200 }),
});
const halfCopied = (keptIn: string | null, wasPrimary = true): Facts => ({
  record: record({ wasPrimary, isIncomplete: true, writtenAt: 200 }),
  report: report({ role: "rejoining", position: null, keptIn }),
});
const replaced: Facts = { role: null, report: null, record: null };
const leads = (isGranted: boolean): Facts => ({
  role: "primary",
  record: record({ wasPrimary: true }),
  report: report({
    role: "primary",
    standbys: [{ node: "alpha", isGranted, lagSeconds: 0, lagBytes: 0, logBytes: 0 }],
  }),
});

function conclude(alpha: Facts, bravo: Facts) {
  const nodes = Object.entries({ alpha, bravo }).map(([node, facts]) => ({
    node,
    role: "standby" as const,
    report: report(),
    record: record(),
    ...facts,
  }));
  const database = concludeDatabase(
    { name: "Shop", engine: "postgresql", mode: "synchronous", groups: [] },
    nodes,
  );
  return dataSetOf(
    database,
    nodes.filter(({ isOff }) => !isOff).map(({ node }) => node),
  );
}

it.each<[string, Facts, Facts, string]>([
  ["the standby is granted", { report: report({ isEligible: true }) }, leads(true), "current newest"],
  ["a granted standby is silent (L3)", { isOff: true, report: null }, leads(true), "unknown newest"],
  ["the primary has withdrawn the grant of a silent standby", off(), leads(false), "behind newest"],
  ["a standby rejoins", { report: report({ role: "rejoining" }) }, leads(false), "copying newest"],
  [
    "its rejoin fails",
    { report: report({ role: "rejoining", error: "no start" }) },
    leads(false),
    "behind newest",
  ],
  ["a server was replaced", replaced, leads(false), "absent newest"],
  [
    "a first copy runs",
    { record: record({ generation: null, isIncomplete: true }) },
    leads(false),
    "copying newest",
  ],
  ["the last primary is off", {}, off(record({ wasPrimary: true })), "behind newest"],
  ["the last primary is off, and the console has restarted", {}, off(), "behind newest"],
  [
    "a former primary has missed a promotion",
    served(),
    off(record({ wasPrimary: true, generation: 6 })),
    "behind newest",
  ],
  [
    "a standby that is off may have taken over (L3)",
    off(record()),
    served({ successors: ["alpha"] }),
    "unknown unknown",
  ],
  ["a standby that is off had no grant", off(record()), served({ successors: [] }), "unknown newest"],
  [
    "an older agent reports no record (L3)",
    { record: undefined },
    served({ successors: [] }),
    "unknown unknown",
  ],
  [
    "the last known primary is off, and the other node has no record (L3)",
    { record: undefined },
    off(record({ wasPrimary: true })),
    "unknown unknown",
  ],
  ["both copies end at the same position", {}, served({}, 1000), "current newest"],
  ["the last primary's data went back in time (L2)", {}, served({}, 500), "newest unknown"],
  [
    "a former primary is half copied, and its successor is gone",
    halfCopied(null),
    replaced,
    "copying absent",
  ],
  ["a half-copied former primary may have had more than a standby", halfCopied(null), {}, "copying behind"],
  [
    "a half-copied node has its former data beside a primary",
    halfCopied("/d"),
    leads(false),
    "copying newest",
  ],
  [
    "a half-copied standby can go back to its former data",
    halfCopied("/d", false),
    off(record({ wasPrimary: true })),
    "behind newest",
  ],
  ["the database is offline", { role: null }, { ...served(), role: null }, "behind newest"],
])("the copies stand right when %s", (_when, alpha, bravo, standings) => {
  expect(
    conclude(alpha, bravo)
      .copies.map(({ standing }) => standing)
      .join(" "),
  ).toBe(standings);
});

it.each<[string, Partial<CopyReport> | null, Facts, string]>([
  ["it runs", {}, leads(false), "copying"],
  ["maintenance holds it back", { isPaused: true }, leads(false), "incomplete"],
  ["it has failed", { error: "no start" }, leads(false), "incomplete"],
  ["it runs again", { error: "no start", copy: { done: 1, total: 2 } }, leads(false), "copying"],
  ["its node does not report (L3)", null, leads(false), "incomplete"],
  ["the primary is off", {}, off(record({ wasPrimary: true })), "incomplete"],
])("an unfinished copy is shown right when %s", (_when, facts, bravo, shown) => {
  const alpha = { ...halfCopied(null, false), report: facts && report({ role: "rejoining", ...facts }) };
  const { copies } = conclude(alpha, bravo);
  expect(copies[0]?.standing).toBe("copying");
  expect(copies.map(shownStanding)).toEqual([shown, "newest"]);
});

it("the last primary loses nothing, however long ago it was a standby", () => {
  expect(conclude({}, served())).toMatchObject({
    needsChoice: true,
    copies: [
      { standing: "behind", servedLast: false, behindSince: 100, behindBytes: 2000 },
      {
        standing: "newest",
        servedLast: true,
        behindSince: null,
        writtenAt: 200,
        evidence: { params: { lsn: "0/BB8" } },
      },
    ],
  });
});

it("the former data of a half-copied primary can be chosen, and loses what followed its last write", () => {
  expect(conclude(halfCopied("/d"), replaced)).toMatchObject({
    needsChoice: true,
    copies: [{ standing: "unknown", servedLast: null, behindSince: 200 }, { standing: "absent" }],
  });
});

it("a promotion outdates what is remembered of silent nodes", () => {
  const before = concludeDatabase({ name: "Shop", engine: "postgresql", mode: "synchronous", groups: [] }, [
    { node: "alpha", role: null, report: null, record: record({ wasPrimary: true }) },
    { node: "bravo", role: "primary", report: null, record: record() },
  ]);
  expect(remembered(before, "alpha")?.wasPrimary).toBe(false);
  expect(remembered(before, "bravo")).toBeUndefined();
});
