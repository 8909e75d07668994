import { applicationsOf } from "@/compiler/applications/applications";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { fencingState } from "@/compiler/editing/fencing-state";
import { goBack } from "@/compiler/safety/go-back";
import { compilerFeatures } from "@/features/compiler";
import type { Definition } from "@/protocol/definition";
import { mergedParts, partsOf } from "@/protocol/feature-list";
import type { OperationRequest, RequestOf } from "@/protocol/operation";
import { toProblem } from "@/protocol/problem";
import type { Circumstances, DangerParts } from "@/server/access/dangers";
import { fencingOff } from "@/server/access/fencing-off";

/** Dangers that are a state of the definition. Each compares before and after, so it judges every editor alike (L1). */
const outcomes = { "fencing-off": fencingOff, ...mergedParts(compilerFeatures, "outcomes") };
type Outcome = keyof typeof outcomes;
export const allOutcomes = Object.keys(outcomes) as Outcome[];

export const dangersOfOutcome = (before: Definition, after: Definition): Outcome[] =>
  allOutcomes.filter((kind) => outcomes[kind](before, after));

/** For the access table: an operation has these dangers if the definition that it asks for has them. */
export const byOutcome = (...kinds: Outcome[]) =>
  Object.fromEntries(
    kinds.map((kind) => [
      kind,
      (_: unknown, { definition, wanted }: Circumstances) =>
        definition !== null && wanted !== null && outcomes[kind](definition, wanted),
    ]),
  );

/** Another tool has switched fencing on, and the stored definition has it off. */
export const restoresFencingOff = (_: unknown, { definition, state }: Circumstances): boolean =>
  definition !== null && fencingState(definition) === "off" && state?.fencing.enabled === true;

export function editsLink({ edits }: RequestOf<"configuration.change">, definition: Definition): boolean {
  const wanted = edited(definition, edits);
  return wanted !== null && outcomes["link-sites"](definition, wanted);
}

/** Whether deleting this application, or the whole cluster, also ends a link at another site. */
export const endsLink = (definition: Definition, application?: string): boolean =>
  applicationsOf(definition).some(
    ({ name, claims }) => (application ?? name) === name && claims.some(({ kind }) => kind === "remote-site"),
  );

export async function circumstancesOf(request: OperationRequest, parts: DangerParts): Promise<Circumstances> {
  const clusterId = "clusterId" in request ? request.clusterId : null;
  const definition = clusterId === null ? null : parts.definition(clusterId);
  if (clusterId === null || definition === null) return { definition: null, wanted: null, state: null };
  return { definition, wanted: await wantedBy(request, definition, parts), state: parts.state(clusterId) };
}

async function wantedBy(
  request: OperationRequest,
  now: Definition,
  parts: DangerParts,
): Promise<Definition | null> {
  if (request.type === "configuration.change") return edited(now, request.edits);
  if (request.type !== "configuration.revert")
    return (
      partsOf(compilerFeatures, "afterRequest")
        .map((forecast) => forecast(now, request))
        .find((after) => after !== null) ?? null
    );
  try {
    return goBack(now, await parts.revision(request.clusterId, request.revision));
  } catch (thrown) {
    // After any other failure, the executor may read the revision although nothing has judged it.
    if (toProblem(thrown).code === "revision.unknown") return null;
    throw thrown;
  }
}

/** null: the edits do not apply. The request's check applies them in the same way, and refuses them. */
function edited(now: Definition, edits: RequestOf<"configuration.change">["edits"]): Definition | null {
  try {
    return applyEdits(now, edits);
  } catch {
    return null;
  }
}
