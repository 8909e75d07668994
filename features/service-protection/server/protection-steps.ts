import { withoutResource } from "@/compiler/editing/deletion";
import type { Protection } from "@/features/service-protection/compiler/protections";
import { isSynced } from "@/features/service-protection/model/synced-store";
import type { Mode, ProtectedService } from "@/features/service-protection/protocol";
import { folderSteps } from "@/features/service-protection/server/folder-steps";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { moveGroup } from "@/server/operations/executors/group-operations";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { waitOnline } from "@/server/operations/steps/wait-resources";

/** The steps that Protect This Service and Stop Protecting share. A resumed operation may call each again. */
export function protectionSteps(
  run: OperationRun,
  parts: ExecutorParts,
  { clusterId, group, service }: { clusterId: string; group: string; service: ProtectedService },
) {
  const folder = isSynced(service) ? folderSteps(run, parts, { clusterId, group, service }) : null;
  const ownerOfGroup = () => parts.stateOf(clusterId)?.groups[group]?.owner;

  const change = (
    reason: `revised.protection-${"begun" | "finished" | "ending" | "ended"}`,
    edit: (before: Definition) => Definition,
    awaited: string[] = [],
  ) =>
    run.once(reason, async () => {
      const summary = revisionReason(reason, { group });
      const { stored, on } = await changeDefinition(
        run,
        parts,
        clusterId,
        summary,
        edit,
        {},
        { managed: folder ? ["service", "folder"] : ["service"] },
      );
      await waitOnline(run, on, awaited, { name: group, stored, stateOf: parts.stateOf });
    });

  return {
    change,
    /** Null: the service is on a disk. */
    folder,
    read: (on: Participant) => run.task(on, "service.read-mode", { service }),

    moveTo: ({ name: node }: Participant) =>
      run.once("move", async () => {
        if (ownerOfGroup() !== node)
          await moveGroup(run, { id: run.id, type: "group.move", clusterId, group, node }, parts);
      }),

    setMode: (on: Participant, mode: Exclude<Mode, "returning">) =>
      run.step(
        phrase(mode === "cluster" ? "step.allow-units" : "step.guard-units", { node: on.name }),
        { node: on.name },
        () => {
          const set = (key: string) => run.job(on, "service.set-mode", { service, mode }, { key });
          // The console may have died before it submitted the job, which is safe to repeat.
          return set(mode).catch((thrown) =>
            toProblem(thrown).code === "job.unknown" ? set(`${mode} again`) : Promise.reject(thrown),
          );
        },
      ),

    copy: (on: Participant, to: "cluster" | "node", lastCopySeconds: number, key = "") =>
      run.step(phrase("step.copy-service-data"), { node: on.name }, () =>
        run.job(
          on,
          "service.copy",
          { service, to, lastCopySeconds },
          { key, cancelled: { leaves: "cancelled.service-runs" } },
        ),
      ),

    handBack: (on: Participant) =>
      run.step(phrase("step.hand-back", { node: on.name }), { node: on.name }, () =>
        run.job(on, "service.hand-back", { service }),
      ),

    /** Removes the resources for the folders, after which the nodes clean up. */
    async end({ resource, sync }: Pick<Protection, "resource" | "sync">): Promise<void> {
      const members = sync ? [sync, resource] : [resource];
      await change("revised.protection-ended", (before) => members.reduce(withoutResource, before));
      await folder?.deleteEmptyGroup();
      const { definition } = await parts.definitions.load(clusterId);
      const holders = participantsOf(definition).filter(
        (node) => (folder || node.name === ownerOfGroup()) && run.isConnected(node),
      );
      for (const node of holders) await run.job(node, "service.discard-copy", { service });
    },
  };
}
export type ProtectionSteps = ReturnType<typeof protectionSteps>;
