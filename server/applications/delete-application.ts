import { applicationsOf, type DefinedApplication } from "@/compiler/applications/applications";
import { withoutResource } from "@/compiler/editing/deletion";
import { atField } from "@/compiler/field-problems";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { type DataSet, needsNewestCopy, newestCopyOf } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason, withUserReason } from "@/protocol/revision-summary";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { changeDefinition } from "@/server/operations/steps/change-definition";

type Request = RequestOf<"application.delete">;

/** application.delete: all its parts in one change. The features clean the nodes up in their lifecycle hooks. */
export async function deleteApplication(
  run: OperationRun,
  request: Request,
  parts: ClusterParts,
): Promise<void> {
  const { clusterId } = request;
  const { definition } = await parts.definitions.load(clusterId);
  const { application, dataSets } = checkDeletion(request, definition, parts.stateOf(clusterId));
  const eraseData = request.data === "erase";
  // Recorded first: nothing else tells afterwards which copy was the newest, even if the clean-up fails.
  if (!eraseData) for (const dataSet of dataSets) await nameNewestCopy(run, dataSet);
  await changeDefinition(
    run,
    parts,
    clusterId,
    withUserReason(revisionReason("revised.application-deleted", { name: application.name }), request.reason),
    (before) => withoutApplication(before, application),
    {},
    { managed: application.claims.map(({ kind }) => kind), eraseData },
  );
}

const withoutApplication = (definition: Definition, { groups }: DefinedApplication): Definition =>
  groups.reduce(withoutResource, definition);

/** @throws ProblemError `application.*` | `safety.*` | `name.not-confirmed` */
export function checkDeletion(
  request: Request,
  definition: Definition,
  state: ClusterState | null,
): { application: DefinedApplication; dataSets: DataSet[] } {
  const { application: name } = request;
  const application = applicationsOf(definition).find((each) => each.name === name);
  if (!application)
    throw problemError({
      code: "application.unknown",
      params: { name },
      detail: { fields: { application: "group.unknown" } },
    });
  const unconfirmed = application.groups.filter((group) => !request.groups.includes(group));
  if (unconfirmed.length > 0)
    throw problemError({
      code: "application.has-more-parts",
      params: { name, groups: unconfirmed.join(", ") },
    });
  const managed = application.claims.map(({ kind }) => kind);
  requireDataSafe(definition, withoutApplication(definition, application), state, { managed });
  const dataSets = state?.applications[name]?.dataSets ?? [];
  if (request.data === "erase") {
    atField("confirmName", "name.not-confirmed", () => requireConfirmed(name, request.confirmName ?? ""));
    if (dataSets.length === 0 || !dataSets.every(({ canErase }) => canErase))
      throw problemError({ code: "application.cannot-erase", params: { name } });
  } else if (!request.acceptUnknownCopies && dataSets.some(needsNewestCopy))
    throw problemError({ code: "application.newest-unknown", params: { name } });
  return { application, dataSets };
}

async function nameNewestCopy(run: OperationRun, dataSet: DataSet): Promise<void> {
  const { resource, copies } = dataSet;
  const newest = newestCopyOf(dataSet);
  const older = copies.filter(({ standing }) => !["newest", "current", "absent"].includes(standing));
  if (dataSet.isShared || (!newest && !needsNewestCopy(dataSet))) return;
  await run.check(phrase("check.data-stays", { resource }), {}, async () => {
    if (!newest) return { state: "warning", finding: phrase("application.newest-not-known") };
    const { place } = newest;
    if (older.length === 0)
      return { state: "succeeded", finding: phrase("application.newest-on", { place }) };
    const others = older.map((copy) => copy.place).join(", ");
    return { state: "warning", finding: phrase("application.newest-only-on", { place, others }) };
  });
}
