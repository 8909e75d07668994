import { randomUUID } from "node:crypto";
import type { Opened } from "@/features/firewalls/protocol";
import { compare } from "@/features/standby-check/model/compare";
import { COPY_PORT } from "@/features/standby-check/protocol-tasks";
import { inspectPair, type PairRequest } from "@/features/standby-check/server/inspect-pair";
import { type CopyPlan, planCopy } from "@/features/standby-check/server/plan-copy";
import { phrase, problemError, refusalError } from "@/protocol/phrase";
import { isIPv6Form } from "@/protocol/subnet";
import type { StandbyParts } from "@/server/applications/standby-preparation";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import type { Rollback } from "@/server/operations/engine/rollback";

const TASK_SECONDS = 180;
/** The undo is no job, because a job would make the failed operation resumable again. */
const UNDO_SECONDS = 1800;

type CopyRequest = PairRequest & { keepsNewer?: boolean };

export async function prepareStandby(
  parts: StandbyParts,
  run: OperationRun,
  request: CopyRequest,
  rollback: Rollback,
): Promise<void> {
  const { from, to } = request;
  const on = { node: to.name };
  const names = { ...on, owner: from.name };
  const { id, plan } = await run.once(`standby plan ${to.serverId}`, () =>
    run.step(phrase("step.standby-compare", names), on, async () => ({
      id: randomUUID(),
      plan: await requirePlan(parts, request),
    })),
  );
  if (plan.changes.length === 0) return;
  rollback.add(() =>
    run.step(phrase("step.standby-undo", on), on, () => run.task(to, "standby.undo", { id }, UNDO_SECONDS)),
  );
  await run.once(`standby copy ${id}`, async () => {
    const { kept } = await run.step(phrase("step.standby-copy", names), on, () =>
      copy(parts, run, request, id, plan),
    );
    if (kept)
      await run.check(phrase("step.standby-keep"), on, async () => ({
        state: "succeeded",
        finding: phrase("standby.kept", { path: kept }),
      }));
    await run.check(phrase("step.standby-verify", names), on, async () => {
      const left = compare(await inspectPair(parts, request), Date.now()).find(
        ({ level }) => level !== "note",
      );
      return left
        ? { state: "warning", finding: left.phrase }
        : { state: "succeeded", finding: phrase("standby.equal") };
    });
  });
}

async function requirePlan(parts: StandbyParts, request: CopyRequest): Promise<CopyPlan> {
  const plan = await planCopy(parts, request);
  const [refusal] = plan.refusals;
  if (refusal) throw refusalError(refusal);
  if (plan.hasNewerFiles && request.keepsNewer)
    throw problemError({ code: "standby.has-newer", params: { node: request.to.name } });
  return plan;
}

async function copy(
  { hub }: StandbyParts,
  run: OperationRun,
  { from, to, group }: CopyRequest,
  id: string,
  plan: CopyPlan,
) {
  const { transfer, fingerprints, accounts, opensPort } = plan;
  const openings = transfer.routes.map(
    ({ owner, standby }): Opened => ({
      protocol: "tcp",
      port: COPY_PORT,
      lastPort: COPY_PORT,
      from: `${standby}/${isIPv6Form(standby) ? 128 : 32}`,
      to: owner,
      plannedAt: Date.now(),
      witnessOf: null,
    }),
  );
  try {
    await run.once(`standby offer ${id}`, async () => {
      if (opensPort) await run.task(from, "firewall.open", { openings }, TASK_SECONDS);
      await run.task(from, "standby.offer", { ...transfer, peer: fingerprints.standby }, TASK_SECONDS);
    });
    const input = { ...transfer, id, accounts, group, peer: fingerprints.owner };
    return await run.job(to, "standby.prepare", input, {
      key: id,
      cancelled: { leaves: "cancelled.standby", subject: to.name },
    });
  } finally {
    // If the owner does not answer, the offer and the planned rules expire.
    const options = { deadlineSeconds: TASK_SECONDS };
    await Promise.allSettled([
      hub.runTask(from.serverId, "standby.end-offer", {}, options),
      opensPort && hub.runTask(from.serverId, "firewall.follow", { close: openings, update: [] }, options),
    ]);
  }
}
