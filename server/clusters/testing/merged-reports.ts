import { featureConclusions } from "@/features/server";
import { SILENT_AFTER_MS } from "@/protocol/agent-messages";
import type { NodeReport } from "@/server/clusters/evidence";
import { type MergeInput, mergeCluster } from "@/server/clusters/merge";
import { ALPHA, sampleDefinition, sampleReports } from "@/server/clusters/sample-reports";
import { provenTest } from "@/server/clusters/sample-state";

export const NOW = 1_000_000;
export const merge = (reports: Record<string, NodeReport>, input: Partial<MergeInput> = {}) =>
  mergeCluster({
    id: ALPHA,
    definition: sampleDefinition,
    revision: 1,
    creation: null,
    reports,
    previous: null,
    now: NOW,
    approval: false,
    lastFailovers: {},
    fenceTests: { Power: provenTest },
    drift: null,
    changing: false,
    features: featureConclusions,
    ...input,
  });
export const well = () => sampleReports(NOW);
export const viewOf = (reports: Record<string, NodeReport>, server: string) => {
  const view = reports[server]?.view;
  if (!view?.pacemaker || !view.membership) throw new Error("no view");
  return { view, pacemaker: view.pacemaker, membership: view.membership };
};
export const heard = (reports: Record<string, NodeReport>, server: string, at: number) => {
  const report = reports[server];
  if (report) report.heardAt = at;
};
export const silence = (reports: Record<string, NodeReport>, server: string) =>
  heard(reports, server, NOW - SILENT_AFTER_MS - 1);
/** What alpha sees once beta is gone. */
export const withoutBeta = (reports: Record<string, NodeReport>, how: { unclean: boolean }) => {
  const { pacemaker, membership } = viewOf(reports, ALPHA);
  const beta = pacemaker.nodes.find(({ name }) => name === "beta");
  if (beta) Object.assign(beta, { online: false, unclean: how.unclean });
  membership.members = [1];
  for (const link of membership.links) for (const peer of link.peers) peer.connected = false;
};
