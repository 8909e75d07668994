import { compile } from "@/compiler/compile";
import { withLiveConfiguration } from "@/compiler/live-configuration";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { ProblemError, toProblem } from "@/protocol/problem";
import { guardOf } from "@/server/operations/checks/require-no-drift";
import { type ClusterParts, commander } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";

const ATTEMPTS = 5;

interface AtOnce {
  clusterId: string;
  /** For the list of revisions. */
  reason: string;
  /** Applied to the live configuration and to the stored definition. */
  change: (definition: Definition) => Definition;
  /** Called with the live configuration before the change. May refuse by throwing. */
  first?: (live: Definition, on: Participant) => Promise<void>;
}

interface Done {
  stored: StoredDefinition;
  /** The definition with the live configuration. */
  live: Definition;
  on: Participant;
}

/**
 * A change that must work in an emergency, even if other tools have changed the cluster. It is applied to the live
 * configuration, which keeps those changes, and to the stored definition, so that it is not drift itself. Only for a change
 * of one object in the CIB. If only one side has the object, only that side changes.
 * @throws ProblemError what `change` throws where neither side has the object
 */
export async function changeAtOnce(run: OperationRun, parts: ClusterParts, asked: AtOnce): Promise<Done> {
  const { clusterId, reason, change, first } = asked;
  const before = await parts.definitions.load(clusterId);
  const on = await commander(run, parts, before);
  const decided = whereKnown(() => change(before.definition));
  const read = async () => {
    const { xml, epoch } = await run.task(on, "cib.read", {});
    return { ...withLiveConfiguration(before.definition, xml), epoch };
  };
  await first?.((await read()).definition, on);
  const { live, undo } = await run.step(phrase("step.apply-configuration"), { node: on.name }, () =>
    applyLive(run, on, read, change, decided),
  );
  if (decided instanceof ProblemError || same(decided, before.definition))
    return { stored: before, live, on };
  const stored = await run
    .step(phrase("step.store"), {}, () =>
      parts.definitions.save(before, {
        definition: decided,
        secrets: before.secrets,
        author: run.user,
        reason,
      }),
    )
    .catch(async (thrown) => {
      const rollback = new Rollback();
      rollback.add(undo);
      throw await rollback.after(thrown);
    });
  return { stored, live, on };
}

/** If another tool changes the CIB at the same time, it is read again, so that both changes are kept. */
async function applyLive(
  run: OperationRun,
  on: Participant,
  read: () => Promise<ReturnType<typeof withLiveConfiguration> & { epoch: string }>,
  change: (definition: Definition) => Definition,
  decided: Definition | ProblemError,
): Promise<{ live: Definition; undo: () => Promise<void> }> {
  const nothing = async () => {};
  for (let attempt = 1; ; attempt++) {
    const { definition, secrets, epoch } = await read();
    const live = whereKnown(() => change(definition));
    if (live instanceof ProblemError) {
      if (decided instanceof ProblemError) throw decided;
      return { live: definition, undo: nothing };
    }
    const old = compile(definition, secrets).configuration;
    const { configuration } = compile(live, secrets);
    if (configuration === old) return { live, undo: nothing };
    try {
      const applied = await run.task(on, "cib.apply", { configuration, guard: guardOf(epoch) });
      // The guard protects later changes of other tools.
      const undo = async () =>
        void (await run.task(on, "cib.apply", { configuration: old, guard: guardOf(applied.epoch) }));
      return { live, undo };
    } catch (thrown) {
      if (toProblem(thrown).code !== "cib.changed" || attempt === ATTEMPTS) throw thrown;
    }
  }
}

/** The changed definition, or the problem that the object does not exist. */
function whereKnown(change: () => Definition): Definition | ProblemError {
  try {
    return change();
  } catch (thrown) {
    if (thrown instanceof ProblemError && thrown.problem.code.endsWith(".unknown")) return thrown;
    throw thrown;
  }
}

const same = (one: Definition, other: Definition) => JSON.stringify(one) === JSON.stringify(other);
