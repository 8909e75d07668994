import { phrase } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { guardOf, requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { type ClusterParts, commander } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { stopFirst } from "@/server/operations/steps/stop-first";

/**
 * Stops replicated data while all nodes still run, so that each current copy has the last write. Nodes that shut down do so at
 * different moments, and the last one writes alone. A cluster that cannot be commanded gets a warning, not a refusal.
 */
export async function stopWriters(
  run: OperationRun,
  parts: ClusterParts,
  stored: StoredDefinition,
): Promise<void> {
  const replicated = Object.values(parts.stateOf(stored.clusterId)?.applications ?? {})
    .flatMap(({ dataSets }) => dataSets)
    .filter(({ places, isShared }) => places === "nodes" && !isShared)
    .filter(({ copies }) => copies.some(({ standing }) => standing === "current"))
    .map(({ resource }) => resource);
  if (replicated.length === 0) return;
  try {
    const on = await commander(run, parts, stored);
    const guard = guardOf(await requireNoDrift(run, stored, on));
    await run.complete(() => stopFirst(run, on, stored, replicated, guard));
  } catch (thrown) {
    const { code, params, message: fallback } = toProblem(thrown);
    const resources = replicated.join(", ");
    await run.check(phrase("step.stop-first", { resources }), {}, async () => ({
      state: "warning",
      finding: phrase("remove.not-stopped", { resources }),
      why: { code, params, fallback },
    }));
  }
}
