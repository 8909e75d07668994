import type { ReadServiceFigures } from "@/features/availability/protocol";
import type { WindowsOf } from "@/features/maintenance-windows/protocol";
import { metricHandlers } from "@/features/metrics/server/metric-handlers";
import type { FeatureServer, Provided } from "@/server/feature-server";

interface Needs {
  recentWindows: Provided<WindowsOf>;
  serviceFigures: Provided<ReadServiceFigures>;
}

export const metricServer = (needs: Needs) =>
  ({
    handlers: (parts) => metricHandlers(parts, needs.recentWindows(parts), needs.serviceFigures(parts)),
  }) as const satisfies FeatureServer;
