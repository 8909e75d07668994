import type { Claim } from "@/compiler/applications/claim";
import { brokenApplications } from "@/compiler/safety/broken-applications";
import { lostCopies } from "@/compiler/safety/lost-copies";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { ProblemError } from "@/protocol/problem";

export interface Allowances {
  /** Kinds of applications whose own operation makes the change, and does the work on the nodes. */
  managed?: readonly Claim["kind"][];
  /** An administrator has given up the copies of a node that does not answer (L4). */
  abandonData?: boolean;
}

/**
 * Refuses a change that harms an application's data. It compares before and after, so it judges every way in alike (L1).
 * @throws ProblemError `safety.*`
 */
export function requireDataSafe(
  before: Definition,
  after: Definition,
  state: Pick<ClusterState, "applications"> | null,
  { managed = [], abandonData = false }: Allowances = {},
): void {
  const dataSets = Object.values(state?.applications ?? {}).flatMap((each) => each.dataSets);
  const [first, ...others] = [
    ...brokenApplications(before, after, managed),
    ...lostCopies(before, after, dataSets, abandonData),
  ];
  if (!first) return;
  const { code, params, fallback: message } = first;
  const text = others.map(({ fallback }) => fallback).join("\n");
  throw new ProblemError({ code, message, params, detail: text ? { text } : {} });
}
