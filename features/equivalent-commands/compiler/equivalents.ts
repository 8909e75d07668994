import { type Actions, actionCommands } from "@/features/equivalent-commands/compiler/action-commands";
import { type Command, command } from "@/features/equivalent-commands/compiler/command";
import { featureOperations } from "@/features/protocol";
import type { OperationRequest, PlatformOperationType } from "@/protocol/operation";
import { byType, type NoCommands } from "@/protocol/operation-entry";

/** The commands follow from the difference between the definitions before and after. */
export const CHANGE = "change";

/** Every operation of the platform has commands, or a reason why it has none. */
const ofPlatform: {
  [Type in PlatformOperationType]: NonNullable<Actions[Type]> | typeof CHANGE | NoCommands;
} = {
  ...actionCommands,
  "cluster.create": CHANGE,
  "cluster.resume-create": "commands.none-resume",
  "cluster.add-node": CHANGE,
  "cluster.take-over-changes": CHANGE,
  "cluster.maintenance": CHANGE,
  "configuration.change": CHANGE,
  "configuration.revert": CHANGE,
  "group.create": CHANGE,
  "group.delete": CHANGE,
  "group.maintenance": CHANGE,
  "resource.create": CHANGE,
  "resource.delete": CHANGE,
  "resource.maintenance": CHANGE,
  "node.pause": CHANGE,
  "application.delete": CHANGE,

  "configuration.analyse": "commands.none-check",
  "fencing.check": "commands.none-check",
  "agents.update": "commands.none-console",
  "cluster.adopt": "commands.none-console",
  "cluster.approval": "commands.none-console",
  "cluster.release": "commands.none-console",
  "cluster.put-back": "commands.none-restore",
  "node.replace-server": "commands.none-replace",
  "packages.install": "commands.none-packages",
};

const ofFeatures = byType(featureOperations, ({ commands }) => commands);
const equivalents = { ...ofPlatform, ...ofFeatures };

/** Whether its equivalent is a line of another program than pcs and crm. */
export const isNative = ({ type }: OperationRequest): boolean =>
  type in ofFeatures && typeof equivalents[type] === "function";

export function equivalentOf(request: OperationRequest): Command | typeof CHANGE | NoCommands {
  const entry = equivalents[request.type];
  if (typeof entry === "string") return entry;
  const commands = (entry as (request: OperationRequest) => Command | string)(request);
  return typeof commands === "string" ? command(commands) : commands;
}
