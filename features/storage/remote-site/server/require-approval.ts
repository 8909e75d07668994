import type { ClusterState } from "@/protocol/console-state";
import type { EmergencyKind } from "@/protocol/danger";
import { problemError } from "@/protocol/phrase";

type Cluster = Pick<ClusterState, "name" | "approval" | "emergencies"> | null | undefined;

/** Only the requested cluster's settings make an operation wait for a second person. They must not bypass those of the other. */
export function requireApprovalOfBoth(requested: Cluster, other: Cluster, danger: EmergencyKind): void {
  if (!other?.approval) return;
  const params = { site: other.name };
  if (!requested?.approval) throw problemError({ code: "site.needs-approval", params });
  if (requested.emergencies.includes(danger) && !other.emergencies.includes(danger))
    throw problemError({ code: "site.no-emergency", params });
}
