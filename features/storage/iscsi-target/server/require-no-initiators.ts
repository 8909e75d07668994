import { TARGET_AGENT } from "@/features/storage/iscsi-target/protocol";
import type { ClusterState } from "@/protocol/console-state";
import type { HostReport } from "@/protocol/host-report";
import { problemError } from "@/protocol/phrase";

type Resource = Pick<ClusterState["resources"][string], "name" | "type" | "state" | "parameters">;

/** Initiators take a restart of their target for a pause, and would write their cached metadata to a LUN that has changed. */
export function requireNoInitiators(
  { mountPoint, services }: { mountPoint?: string; services: string[] },
  resources: Record<string, Resource>,
  report: Pick<HostReport, "iscsiTargets"> | null,
): void {
  for (const { name: resource, type, state, parameters } of Object.values(resources)) {
    if (state === "offline" || (type !== TARGET_AGENT && type !== "ocf:heartbeat:iSCSILogicalUnit")) continue;
    const file = parameters.file ?? parameters.path ?? "";
    if (!services.includes(resource) && !(mountPoint && file.startsWith(`${mountPoint}/`))) continue;
    // Targets of other tools may admit initiators that the report does not list.
    const served =
      type === TARGET_AGENT && report?.iscsiTargets?.find(({ target }) => target === parameters.target);
    if (!served) throw problemError({ code: "target.sessions-unknown", params: { resource } });
    const initiators = served.initiators
      .flatMap(({ name, from }) => (from.length > 0 ? [name] : []))
      .join(", ");
    if (initiators) throw problemError({ code: "target.in-use", params: { resource, initiators } });
  }
}
