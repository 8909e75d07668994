import { requireUnusedDisks } from "@/features/storage/disks/server/require-unused-disks";
import { reservationOperations } from "@/features/storage/shared-disks/server/fence-by-reservations";
import { iscsiOperations } from "@/features/storage/shared-disks/server/iscsi-operations";
import { sharedDiskLifecycle } from "@/features/storage/shared-disks/server/lifecycle";
import { newSharedDiskOperations } from "@/features/storage/shared-disks/server/new-shared-disk";
import { diskUnreachable, sharedDisksPart } from "@/features/storage/shared-disks/server/shared-disk-state";
import type { FeatureServer } from "@/server/feature-server";

export const sharedDiskServer = {
  operations: (parts) => ({
    ...iscsiOperations(parts),
    ...newSharedDiskOperations(parts, requireUnusedDisks),
    ...reservationOperations(parts),
  }),
  states: { sharedDisks: sharedDisksPart },
  troubles: [diskUnreachable],
  lifecycles: { "shared-disk": sharedDiskLifecycle },
} as const satisfies FeatureServer;
