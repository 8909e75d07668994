import type { ProtectedService } from "@/features/service-protection/protocol";

/** Has the synchronised folders of services. The resource agent knows this path too. */
export const SYNCED_ROOT = "/var/lib/understudy-synced";

/** Whether every node has a copy of the service's folder, instead of a cluster disk. */
export const isSynced = ({ directory }: Pick<ProtectedService, "directory">): boolean =>
  directory.startsWith(`${SYNCED_ROOT}/`);
