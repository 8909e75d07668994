import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";

type Cluster = Pick<ClusterState, "name" | "approval"> | null | undefined;

/** Only the requested cluster's setting makes an operation wait for a second person. It must not bypass that of the other. */
export function requireApprovalOfBoth(requested: Cluster, other: Cluster): void {
  if (other?.approval && !requested?.approval)
    throw problemError({ code: "site.needs-approval", params: { site: other.name } });
}
