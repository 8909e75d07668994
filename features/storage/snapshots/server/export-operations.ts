import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { exportDestination } from "@/features/storage/snapshots/model/export-destination";
import { type ExportSettings, exportJob, snapshotPackages } from "@/features/storage/snapshots/protocol";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { findDisk, findMountedDisk } from "@/server/operations/steps/find-disk";
import { installOn, requireAllNodes } from "@/server/operations/steps/on-all-nodes";

export const exportOperations = (
  hub: AgentHub,
): Pick<OperationKinds, "snapshot.configure-export" | "snapshot.export"> => ({
  "snapshot.configure-export": {
    async execute(run, { clusterId, resource, settings: asked }, parts) {
      const { definition, disk } = await findDisk(parts, { clusterId, resource });
      const settings = asked && { ...asked, folder: folderFor(disk, asked, run.id) };
      if (settings) {
        if (!settings.server && `${settings.directory}/`.startsWith(`${disk.mountPoint}/`))
          throw problemError({ code: "snapshot.export-to-itself" });
        const nodes = requireAllNodes(hub, definition);
        const destination = exportDestination(settings);
        await installOn(run, nodes, [...snapshotPackages]);
        // On all nodes even if one fails, so that one attempt shows every key that the server lacks.
        const failures: unknown[] = [];
        for (const node of nodes)
          await run
            .step(phrase("step.check-destination", { node: node.name }), { node: node.name }, () =>
              run.task(node, "snapshot.check-destination", { destination }, 120),
            )
            .catch((thrown) => failures.push(thrown));
        if (failures.length > 0) throw failures[0];
      }
      await changeDefinition(
        run,
        parts,
        clusterId,
        revisionReason("revised.export-changed", { resource }),
        (before) => withDiskSettings(before, resource, exportJob, settings),
      );
    },
  },
  "snapshot.export": {
    isParallel: true,
    isResumable: true,
    async execute(run, { clusterId, resource }, parts) {
      const { disk, owner } = await findMountedDisk(run, parts, { clusterId, resource });
      const settings = settingsOf(disk, exportJob);
      if (!settings) throw problemError({ code: "snapshot.no-export", params: { disk: resource } });
      await run.step(phrase("step.send-snapshot", { disk: resource }), { node: owner.name }, () =>
        run.job(
          owner,
          "snapshot.send",
          { resource, destination: exportDestination(settings) },
          { cancelled: { leaves: "cancelled.export" } },
        ),
      );
    },
  },
});

/** Disks that share a directory must not delete each other's copies. A new destination gets a new folder. */
function folderFor(
  disk: ClusterDisk,
  { server, directory }: Omit<ExportSettings, "folder">,
  id: string,
): string {
  const stored = settingsOf(disk, exportJob);
  if (stored?.directory === directory && stored.server?.host === server?.host) return stored.folder;
  return `${disk.resource.replace(/[^\w-]/g, "_").slice(0, 40)}-${id.slice(0, 8)}`;
}
