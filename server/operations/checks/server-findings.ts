import { refusesJoin, releaseOf } from "@/protocol/engine-versions";
import type { HostReport } from "@/protocol/host-report";
import { type Params, type PhraseCode, phrase, phraseOf } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { supportOf } from "@/protocol/support";
import type { Finding, OperationRun } from "@/server/operations/engine/operation-run";

export interface Server {
  name: string;
  report: HostReport;
}

/** A check that follows from the servers' reports alone. */
export interface Checked extends Finding {
  title: Phrase;
  node?: string;
}

type Explained<Code = PhraseCode> = Code extends `${infer Stem}.why` ? `${Stem}.found` & PhraseCode : never;

/** A finding with the reason and the remedy that share its code's stem. */
export function explained(
  code: Explained,
  params: Params = {},
  state: Finding["state"] = "warning",
): Finding {
  const stem = code.replace(/\.found$/, "");
  return {
    state,
    finding: phraseOf(code, params),
    why: phraseOf(`${stem}.why` as PhraseCode, params),
    remedy: phraseOf(`${stem}.remedy` as PhraseCode, params),
  };
}

export async function showChecks(run: OperationRun, section: Phrase, checks: Checked[]): Promise<void> {
  for (const { title, node, ...finding } of checks)
    await run.check(title, { section, ...(node && { node }) }, async () => finding);
}

/** Checks the systems of a cluster's nodes and of the servers that would be added. Only an addition can fail. */
export function systemChecks(present: Server[], added: Server[]): Checked[] {
  const all = [...present, ...added];
  const ofServer = ({ name: node, report }: Server): Checked[] => [
    { node, title: phrase("check.support", { node }), ...checkSupport(report, added.length > 0) },
    ...checkPolicies(report).map((finding) => ({
      node,
      title: phrase("check.policies", { node }),
      ...finding,
    })),
  ];
  return [...all.flatMap(ofServer), ...checkClones(all), ...checkFeatureSets(present, added)];
}

function checkSupport(report: HostReport, isAdding: boolean): Finding {
  const support = supportOf(report);
  const os = report.os.name;
  switch (support.level) {
    case "tested":
    case "stand-in":
      return { state: "succeeded", finding: phrase(`check.support.${support.level}`, { os }) };
    case "expected":
    case "unlisted":
      return {
        state: "warning",
        finding: phrase(`check.support.${support.level}`, { os }),
        remedy: phrase("check.support.remedy"),
      };
    case "refused":
      return explained(
        `check.old-${support.reason}.found`,
        { os, ...support },
        isAdding ? "failed" : "warning",
      );
  }
}

function checkPolicies({ policies }: HostReport): Finding[] {
  if (!policies) return [{ state: "warning", finding: phrase("check.policies.unknown") }];
  const note = (code: PhraseCode): Finding => ({ state: "succeeded", finding: phraseOf(code) });
  const found = [
    policies.selinux === "enforcing" && explained("check.selinux.found"),
    policies.selinux === "permissive" && note("check.selinux.permissive"),
    // No warning: it is on in every standard Debian and Ubuntu.
    policies.apparmor && explained("check.apparmor.found", {}, "succeeded"),
    policies.fips && explained("check.fips.found"),
    policies.networkManager && explained("check.network-manager.found"),
  ].filter((finding) => finding !== false);
  return found.length > 0 ? found : [note("check.policies.none")];
}

function checkClones(servers: Server[]): Checked[] {
  const ids = new Set(servers.flatMap(({ report }) => report.machineId ?? []));
  return [...ids]
    .map((id) => servers.filter(({ report }) => report.machineId === id).map(({ name }) => name))
    .filter((names) => names.length > 1)
    .map((names) => ({
      title: phrase("check.clones"),
      ...explained("check.clones.found", { nodes: names.join(", ") }),
    }));
}

const pacemakerOf = ({ report }: Server) => report.packages.pacemaker;

/** A server cannot join if every node that could be the DC refuses it. If only some would, it may not get back in. */
function checkFeatureSets(present: Server[], added: Server[]): Checked[] {
  const all = [...present, ...added];
  return all.flatMap((server) => {
    const refuses = (dc: Server) => refusesJoin(pacemakerOf(dc), pacemakerOf(server));
    const newer = all.find(refuses);
    if (!newer) return [];
    const { name: node } = server;
    const params = {
      node,
      version: releaseOf(pacemakerOf(server)) ?? "",
      peer: newer.name,
      newer: releaseOf(pacemakerOf(newer)) ?? "",
    };
    const state = present.length > 0 && present.every(refuses) ? "failed" : "warning";
    return {
      node,
      title: phrase("check.feature-set", { node }),
      ...explained("check.feature-set.found", params, state),
    };
  });
}
