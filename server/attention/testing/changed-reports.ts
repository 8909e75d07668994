import { expect } from "vitest";
import type { Attention } from "@/protocol/attention";
import { clusterSchema } from "@/protocol/console-state";
import type { NodeReport } from "@/server/clusters/evidence";
import type { MergeInput } from "@/server/clusters/merge";
import { BETA, sampleReports, sampleResource } from "@/server/clusters/sample-reports";
import { merge, viewOf } from "@/server/clusters/testing/merged-reports";

export const NOW = 10_000_000;
export type Reported = ReturnType<typeof viewOf> & { report: NodeReport };
export type Change = (reported: Reported, server: string) => void;

/** The state of a healthy cluster after `change` was applied to each agent's report. */
export function stateWhen(change: Change, input: Partial<MergeInput> = {}) {
  const reports = sampleReports(NOW);
  for (const [server, report] of Object.entries(reports))
    change({ ...viewOf(reports, server), report }, server);
  const state = merge(reports, { now: NOW, ...input });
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
/** Nothing runs this resource of the sample. */
export const isStopped =
  (name: "Address" | "Power") =>
  ({ pacemaker }: Reported) => {
    pacemaker.resources[name === "Address" ? 0 : 1] = sampleResource(name, null);
  };
export const alphaPaused: Change = ({ pacemaker }) =>
  Object.assign(pacemaker.nodes[0] ?? {}, { standby: true });
/** Beta's cable of the network Private is out. */
export const unplugged: Change = ({ report, membership }, server) => {
  const adapter = report.host?.interfaces.find(({ name }) => name === "priv0");
  if (adapter && server === BETA) adapter.carrier = false;
  for (const peer of membership.links[1]?.peers ?? []) peer.connected = false;
};
/** After `lost`, alpha has only its own vote. */
export const quorumLost =
  (lost: Change, neededVotes: number): Change =>
  (reported, server) => {
    lost(reported, server);
    reported.pacemaker.quorate = false;
    Object.assign(reported.membership, { quorate: false, totalVotes: 1, neededVotes });
  };
/** Web's address, as a host reports it. */
export const webAddress = {
  family: "ipv4",
  address: "192.0.2.30",
  prefix: 24,
  secondary: true,
  linkLocal: false,
} as const;
