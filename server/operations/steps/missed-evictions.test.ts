import { expect, it } from "vitest";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { Speaker } from "@/server/operations/steps/link-steps";
import { missedEvictions } from "@/server/operations/steps/missed-evictions";

const confOf = (...names: string[]) =>
  `nodelist {\n${names.map((name, i) => `node {\nname: ${name}\nnodeid: ${i + 1}\n}\n`).join("")}}\n`;
const [current, old] = [confOf("alpha", "beta"), confOf("alpha", "beta", "gamma")];
const reaching = (connected: boolean) =>
  [{ node: { name: "alpha", serverId: ALPHA }, links: [{ peers: [{ nodeId: 3, connected }] }] }] as Speaker[];

it("a node that only an old file names has been evicted (L5)", () =>
  expect(missedEvictions(sampleDefinition, [current, old], reaching(false))).toEqual(["gamma"]));

it("a node that other tools added is not forgotten, because it may run resources (L3)", () => {
  expect(missedEvictions(sampleDefinition, [old, old], reaching(false))).toEqual([]);
  expect(missedEvictions(sampleDefinition, [current, old], reaching(true))).toEqual([]);
  expect(missedEvictions(sampleDefinition, ["}", old], reaching(false))).toEqual([]);
});
