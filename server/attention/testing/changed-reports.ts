import { expect } from "vitest";
import { featureConclusions } from "@/features/server";
import type { Attention } from "@/protocol/attention";
import { clusterSchema } from "@/protocol/console-state";
import type { NodeReport } from "@/server/clusters/evidence";
import { type MergeInput, mergeCluster } from "@/server/clusters/merge";
import { ALPHA, BETA, sampleDefinition, sampleReports } from "@/server/clusters/sample-reports";
import { provenTest } from "@/server/clusters/sample-state";

export const NOW = 10_000_000;
type View = NonNullable<NodeReport["view"]>;
type Pacemaker = NonNullable<View["pacemaker"]>;
export interface Reported {
  pacemaker: Pacemaker;
  membership: NonNullable<View["membership"]>;
  view: View;
  report: NodeReport;
}

/** The state of a healthy cluster after `change` was applied to each agent's report. */
export function stateWhen(
  change: (reported: Reported, server: string) => void,
  input: Partial<MergeInput> = {},
) {
  const reports = sampleReports(NOW);
  for (const [server, report] of Object.entries(reports)) {
    const { view } = report;
    if (!view?.pacemaker || !view.membership) throw new Error("the sample has another shape");
    change({ pacemaker: view.pacemaker, membership: view.membership, view, report }, server);
  }
  const state = mergeCluster({
    id: ALPHA,
    definition: sampleDefinition,
    revision: 1,
    creation: null,
    reports,
    previous: null,
    now: NOW,
    approval: false,
    lastFailovers: {},
    drift: null,
    changing: false,
    fenceTests: { Power: provenTest },
    features: featureConclusions,
    ...input,
  });
  expect(clusterSchema.parse(state)).toEqual(state);
  return state;
}
export const attentionWhen = (...when: Parameters<typeof stateWhen>) => stateWhen(...when).attention;
export const nothing = () => undefined;
export const told = ({ id, phrase, remedies }: Attention) => [
  id,
  phrase.fallback,
  remedies.map((remedy) => remedy.do),
];
export const failure = (resource: string, node: string, reason: string) => ({
  resource,
  node,
  operation: "start",
  exitCode: 1,
  exitText: "error",
  at: 1,
  reason,
});
/** Beta is lost while it runs Web. */
export const betaLost =
  (unclean: boolean) =>
  ({ pacemaker, membership, report }: Reported, server: string) => {
    if (server === BETA) report.connected = false;
    Object.assign(pacemaker.nodes[1] ?? {}, { online: false, unclean });
    membership.members = [1];
  };
