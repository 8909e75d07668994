import type { Claim } from "@/compiler/applications/claim";
import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { compile } from "@/compiler/compile";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { mergeSecrets, separateSecrets } from "@/compiler/resource-secrets";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { requireSafe } from "@/compiler/safety/check-safety";
import { requireValid } from "@/compiler/validate-definition";
import { type Definition, definitionSchema, type Secrets } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { prepareForChange } from "@/server/applications/lifecycle-steps";
import { requireNoSecretInClear } from "@/server/operations/checks/no-secret-in-clear";
import { requireCarried } from "@/server/operations/checks/require-carried";
import { requireDelayWrapper, usesDelayWrapper } from "@/server/operations/checks/require-delay-wrapper";
import { guardOf, requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireResourceSecrets } from "@/server/operations/checks/require-secrets";
import { requireEngineTakes } from "@/server/operations/checks/require-supported";
import {
  type ClusterParts,
  commander,
  connectedNodes,
  participantsOf,
} from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { isLeftInMaintenance, Rollback } from "@/server/operations/engine/rollback";
import { appliedSoFar } from "@/server/operations/steps/applied-so-far";
import { applyGuarded } from "@/server/operations/steps/apply-guarded";
import { changeConf } from "@/server/operations/steps/change-conf";
import {
  changedFenceDevices,
  checkFenceDevices,
  namedSecrets,
} from "@/server/operations/steps/check-fence-devices";
import { goneResources, stopFirst } from "@/server/operations/steps/stop-first";

/** What an application's own operation may do beyond an ordinary change. */
export interface Intent {
  /** Kinds of applications that it creates, reconfigures or deletes, with the work on the nodes that this takes. */
  managed?: readonly Claim["kind"][];
  /** The data of deleted applications is erased. */
  eraseData?: boolean;
  /** An administrator has given up the copies of nodes that do not answer. */
  abandonData?: boolean;
}

/**
 * A change of a cluster's definition, wholly or not at all: compiled, its networks changed under the running cluster,
 * applied to the live CIB with its epoch as guard, then recorded. When a part fails, the earlier ones are rolled back.
 */
export async function changeDefinition(
  run: OperationRun,
  parts: ClusterParts,
  clusterId: string,
  reason: string,
  change: (definition: Definition) => Definition,
  /** New secrets, beside those that are kept and those that `change` writes into parameters. */
  given: Secrets = {},
  { managed = [], eraseData = false, abandonData = false }: Intent = {},
): Promise<{ stored: StoredDefinition; on: Participant }> {
  const before = await parts.definitions.load(clusterId);
  const written = definitionSchema.parse(change(before.definition));
  requireNoSecretInClear(written);
  requireCarried(before.definition, written);
  const { definition: changed, secrets } = separateSecrets(written, mergeSecrets(before.secrets, given));
  const definition = withNodesFollowed(before.definition, settleLinks(before.definition, changed));
  requireValid(definition);
  requireEngineTakes(before.definition, definition, parts.stateOf(clusterId));
  requireSafe(before.definition, definition);
  requireDataSafe(before.definition, definition, parts.stateOf(clusterId), { managed, abandonData });
  requireResourceSecrets(before.definition, definition, secrets);
  const on = await commander(run, parts, before);
  const reports = { state: () => parts.stateOf(clusterId), hostOf: parts.hostOf ?? (() => null) };
  for (const { requirePossible } of parts.nodeSettings)
    await requirePossible?.(run, before.definition, definition, reports);
  const connected = connectedNodes(run, definition);
  await checkFenceDevices(
    run,
    parts,
    changedFenceDevices(before, { definition, secrets }),
    namedSecrets(definition, secrets),
    connected,
  );
  if (usesDelayWrapper(definition) && !usesDelayWrapper(before.definition))
    await requireDelayWrapper(run, participantsOf(definition));
  const { live, epoch } = await appliedSoFar(run, before, { definition, secrets }, on);
  const changing = { clusterId, before: before.definition, after: definition };
  const followChange = await prepareForChange(run, parts, changing, { eraseData, managed });
  const { configuration: old } = compile(before.definition, before.secrets);
  const { configuration } = compile(definition, secrets);
  const gone = goneResources(live.definition, definition);
  const { held, guard } =
    gone.length > 0
      ? await stopFirst(run, on, live, gone, guardOf(epoch))
      : { held: live, guard: guardOf(epoch) };
  const rollback = new Rollback();
  // Resources that were stopped for this change start again if it fails.
  let isCibChanged = gone.length > 0 || live !== before;
  let stored: StoredDefinition;
  try {
    rollback.add(await changeConf(run, parts, held, definition, on));
    // After the networks: these settings may name the nodes' addresses.
    for (const { apply } of parts.nodeSettings)
      rollback.add(await apply(run, held.definition, definition, { on, secrets: before.secrets, reports }));
    if (configuration !== old) {
      // corosync.conf is changed already, the CIB is not.
      const current = {
        ...held,
        definition: { ...definition, configuration: held.definition.configuration },
      };
      await run.step(phrase("step.apply-configuration"), { node: on.name }, () =>
        applyGuarded(run, on, configuration, guard, () => requireNoDrift(run, current, on)),
      );
      isCibChanged = true;
    }
    stored = await run.step(phrase("step.store"), {}, () =>
      parts.definitions.save(before, { definition, secrets, author: run.user, reason }),
    );
  } catch (thrown) {
    if (isLeftInMaintenance(thrown)) throw thrown;
    // Undone first: the new CIB may need settings that are undone after it, such as the disk of a fence device.
    if (isCibChanged) rollback.add(() => run.task(on, "cib.apply", { configuration: old, guard: null }));
    throw await rollback.after(thrown);
  }
  for (const { finish } of parts.nodeSettings)
    await finish?.(run, before.definition, definition, { on, secrets, reports });
  await followChange();
  return { stored, on };
}
