import { featureOperations } from "@/features/protocol";
import type { OperationType } from "@/protocol/operation";
import { byType, type Cancellation } from "@/protocol/operation-entry";

/** Does not compile while an operation is missing. */
export const cancellations: Readonly<Record<OperationType, Cancellation>> = {
  "configuration.analyse": "possible",
  "cluster.validate": "possible",
  "fencing.check": "possible",
  "fencing.test": "possible",
  "agents.update": "possible",
  "cluster.create": "possible",
  "cluster.resume-create": "possible",
  "configuration.change": "possible",
  "group.create": "possible",
  "group.delete": "possible",
  "application.delete": "all-or-nothing",
  "group.move": "possible",
  "group.move-promoted": "possible",
  "group.bring-online": "possible",
  "group.take-offline": "possible",
  "resource.create": "possible",
  "resource.delete": "possible",
  "resource.bring-online": "possible",
  "resource.take-offline": "possible",
  "resource.fail": "possible",
  "node.drain": "possible",

  "packages.install": "package-manager",

  "cluster.start-service": "engine",
  "cluster.stop-service": "engine",
  "node.start-service": "engine",
  "node.stop-service": "engine",

  "cluster.undo-create": "all-or-nothing",
  "cluster.destroy": "all-or-nothing",
  "cluster.add-node": "all-or-nothing",
  "node.evict": "all-or-nothing",
  "node.replace-server": "all-or-nothing",
  "cluster.replace-key": "all-or-nothing",
  "configuration.revert": "all-or-nothing",
  "cluster.put-back": "all-or-nothing",

  "cluster.adopt": "short",
  "cluster.release": "short",
  "cluster.approval": "short",
  "cluster.take-over-changes": "short",
  "cluster.clean": "short",
  "group.clean": "short",
  "resource.clean": "short",
  "cluster.maintenance": "short",
  "node.maintenance": "short",
  "group.maintenance": "short",
  "resource.maintenance": "short",
  "node.pause": "short",
  "node.resume": "short",
  "node.fence": "short",
  "node.confirm-off": "short",

  ...byType(featureOperations, ({ cancellation }) => cancellation),
};

/** Whether an operation ended with this problem because it was cancelled. */
export const isCancelled = (code: string) => code.startsWith("cancelled.");
