import { commandHandlers } from "@/features/equivalent-commands/server/command-handlers";
import type { FeatureServer } from "@/server/feature-server";

export const commandServer = {
  handlers: commandHandlers,
} as const satisfies FeatureServer;
