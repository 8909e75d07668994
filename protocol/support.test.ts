import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { refusesJoin } from "@/protocol/engine-versions";
import type { HostReport } from "@/protocol/host-report";
import { type Support, supportOf, supportTable } from "@/protocol/support";

it.each([
  ["debian", "12", "3.1.7-1", "2.1.5-1+deb12u1", "tested"],
  ["debian", "", null, null, "unlisted"],
  ["raspbian", "12", null, null, "unlisted"],
  ["ubuntu", "22.04", "3.1.6-1ubuntu1", "2.1.2-1ubuntu3", "expected"],
  ["rocky", "10.1", null, null, "expected"],
  ["almalinux", "8.10", "3.1.8-1.el8", "2.1.7-5.el8", "refused"],
  ["sles", "15.6", null, null, "refused"],
  ["openEuler", "22.03", "3.1.5-1", "1:2.0.5-1", "refused"],
  ["openEuler", "22.03", "3.1.5-1", "2.1.2-1", "expected"],
  ["debian", "11", null, null, "refused"],
  ["debian", "11", "3.1.2-2", "2.1.5-1~bpo11+1", "unlisted"],
])("%s %s with Corosync %s and Pacemaker %s is %s", (id, version, corosync, pacemaker, level) => {
  const packages = { corosync, pacemaker } as HostReport["packages"];
  expect(supportOf({ os: { id, version, name: id }, packages }).level).toBe(level);
});

it("a rebuild of RHEL 8 counts as EL 8, which needs a newer Python", () => {
  const os = { id: "anolis", like: ["rhel"], version: "8.8", name: "Anolis" };
  const packages = { corosync: null, pacemaker: null } as HostReport["packages"];
  expect(supportOf({ os, packages })).toEqual({ level: "refused", reason: "python" });
  expect(supportOf({ os, packages, python: "3.12.1" }).level).toBe("expected");
});

it.each([
  ["3.0.0-2", "2.1.5-1", true],
  ["2.1.10-1", "2.1.6-1", true],
  ["2.1.5-1", "3.0.0-2", false],
  ["2.1.10-1", "2.1.7-1", false],
  [null, "2.1.5-1", false],
  ["3.0.0-2", null, false],
])("a DC with Pacemaker %s refuses a node with %s: %s", (dc, joining, refuses) => {
  expect(refusesJoin(dc, joining)).toBe(refuses);
});

const levels = {
  tested: "Tested",
  "stand-in": "Tested on a stand-in",
  expected: "Expected to work",
  unlisted: "",
  refused: "Refused",
};

const needs = {
  node: "The agent's Node comes from the console.",
  python: "Refused until it has Python 3.9 or newer beside its 3.6. The join line installs it.",
};

function noteOf(support: Support): string {
  if ("needs" in support && support.needs) return needs[support.needs];
  return "engine" in support ? `It has ${support.engine}.` : "";
}

it("the reference has the table that the analysis uses", async () => {
  const rows = supportTable.map(({ name, support }) => {
    return `| ${name} | ${levels[support.level]} | ${noteOf(support)} |\n`;
  });
  const table = `| System | Support | Note |\n|---|---|---|\n${rows.join("")}`;
  const page = readFileSync("docs/reference/systems.md", "utf8");
  const generated = /^\| System \|[\s\S]*?\n(?=\nEL means)/m;
  expect(page).toMatch(generated);
  await expect(page.replace(generated, table)).toMatchFileSnapshot("../docs/reference/systems.md");
});
