import { expect, it } from "vitest";
import { applyElementEdit } from "@/compiler/editing/configuration-elements";
import { withForeignClone } from "@/compiler/safety/testing/data-cluster";
import { explain } from "@/compiler/why/explain";
import type { PromotionScore } from "@/protocol/cluster-view";
import { waitForSuccessors } from "@/server/applications/wait-for-successors";
import { ALPHA, BETA, sampleDefinition, sampleResource } from "@/server/clusters/sample-reports";
import { merge, viewOf, well } from "@/server/clusters/testing/merged-reports";
import { requireDataElsewhere } from "@/server/operations/checks/require-data";

const definition = withForeignClone(sampleDefinition);

/** alpha is the primary of an adopted clone, and beta's instance has this score. */
function stateWith(scores: PromotionScore[] | undefined, defined = definition) {
  const reports = well();
  for (const server of [ALPHA, BETA]) {
    const { pacemaker } = viewOf(reports, server);
    pacemaker.resources.push(
      { ...sampleResource("pg", "alpha"), group: "ms_pg", role: "promoted" },
      { ...sampleResource("pg", "beta"), group: "ms_pg", role: "unpromoted" },
      { ...sampleResource("Ledger-Address", "alpha"), group: "Ledger" },
    );
    pacemaker.promotionScores = scores;
  }
  return merge(reports, { definition: defined });
}
const standings = (scores: PromotionScore[] | undefined) =>
  stateWith(scores).applications.Ledger?.dataSets[0]?.copies.map(({ standing }) => standing);
const onBeta = (score: number) => [{ resource: "pg", node: "beta", score }];

it("an adopted clone with a promotable standby is unknown, because nobody reads its data (L2)", () => {
  expect(standings(onBeta(1000))).toEqual(["newest", "current"]);
  const { survives, verdicts } = stateWith(onBeta(1000));
  expect(survives).toBeNull();
  expect(Object.values(verdicts).flatMap(({ cause }) => cause?.code ?? [])).toEqual(["verdict.data-unread"]);
});

it.each([[onBeta(-1000)], [[]]])(
  "one whose standby has a negative score or none survives no failure: %j",
  (scores) => {
    const state = stateWith(scores);
    expect(standings(scores)).toEqual(["newest", "behind"]);
    expect(state.survives).toBe(0);
    expect(state.attention.map(({ phrase }) => phrase.code)).toContain("attention.group-no-standby");
    expect(() => requireDataElsewhere(state, "alpha")).toThrow(/Only alpha/);
  },
);

it.each([
  `<rsc_location id="cli-ban-ms_pg-on-beta" rsc="ms_pg" role="Promoted" node="beta" score="-INFINITY"/>`,
  `<rsc_location id="ban" rsc="ms_pg"><rule id="ban-rule" role="Promoted" score="-INFINITY">
    <expression id="ban-name" attribute="#uname" operation="ne" value="alpha"/></rule></rsc_location>`,
])("nor does one whose standby is banned from the promoted role: %#", (xml) => {
  const banned = applyElementEdit(definition, { type: "set-element", section: "constraints", id: null, xml });
  const state = stateWith(onBeta(1000), banned);
  expect(state.survives).toBe(0);
  expect(() => requireDataElsewhere(state, "alpha")).toThrow(/Only alpha/);
});

it("an agent that reads no scores leaves the standby unknown (L3)", () => {
  expect(standings(undefined)).toEqual(["newest", "unknown"]);
});

it("Why names the node with the newest data", () => {
  const cluster = stateWith(onBeta(-1000));
  const { configuration } = definition;
  const { nodes } = explain({ cluster, configuration, scores: [], decided: new Set() }, "Ledger");
  expect(nodes[1]?.findings[0]?.phrase.fallback).toBe("beta has old data. The newest data is on alpha.");
});

it("an eviction does not go on while the drained node's application runs on no other node", async () => {
  const state = stateWith(onBeta(1000));
  await expect(waitForSuccessors(state, "alpha", () => state, 0)).rejects.toThrow(
    /No other node has taken over Ledger/,
  );
  await expect(waitForSuccessors(state, "beta", () => state, 0)).resolves.toBeUndefined();
});
