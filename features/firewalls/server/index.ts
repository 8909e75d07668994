import type { Planners } from "@/features/firewalls/compiler/planned-ports";
import { startClosingUnneeded } from "@/features/firewalls/server/close-unneeded";
import { firewallOperations } from "@/features/firewalls/server/firewall-operations";
import { missingOpenings } from "@/features/firewalls/server/missing-openings";
import { portClosed } from "@/features/firewalls/server/port-closed";
import { portHandlers } from "@/features/firewalls/server/port-handlers";
import { portUnsaved } from "@/features/firewalls/server/port-unsaved";
import type { FeatureServer } from "@/server/feature-server";

export const firewallServer = (planners: Planners) =>
  ({
    handlers: (parts) => portHandlers(parts, planners),
    operations: firewallOperations,
    provides: { missingOpenings: missingOpenings(planners) },
    start: startClosingUnneeded,
    troubles: [portClosed, portUnsaved],
    // The administrator's other rules are not for viewers.
    publishReport: ({ firewall }) =>
      firewall ? { firewall: { ...firewall, filters: null, unsaved: undefined } } : {},
  }) as const satisfies FeatureServer;
