import { expect, it } from "vitest";
import { withOnline } from "@/compiler/editing/edit-groups";
import { folderSettingsSchema } from "@/features/synced-folders/protocol";
import { keepsRunning, requireEqualCopies } from "@/features/synced-folders/server/require-equal-copies";
import type { AgentHub } from "@/server/agents/agent-hub";
import { nothing, stateWhen } from "@/server/attention/testing/changed-reports";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { participantsOf } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";

function compareWith(onBeta: { count: number; buckets: string[] }) {
  const hub = {
    isConnected: () => true,
    greetingOf: () => null,
    runTask: async (server: string) => (server === ALPHA ? { count: 3, buckets: ["new"] } : onBeta),
  } as unknown as AgentHub;
  return requireEqualCopies(
    new OperationRun(ALPHA, "root", hub, () => {}),
    participantsOf(sampleDefinition),
    folderSettingsSchema.parse({ directory: "/srv/web" }),
  );
}

it("a deleted folder does not come back while an old copy could become its source (L7)", async () => {
  await expect(compareWith({ count: 3, buckets: ["old"] })).rejects.toThrow(/different files in \/srv\/web/);
});

it("it comes back if the other copy is equal or empty", async () => {
  await expect(compareWith({ count: 3, buckets: ["new"] })).resolves.toBeUndefined();
  await expect(compareWith({ count: 1, buckets: ["empty"] })).resolves.toBeUndefined();
});

it("a running group is no source if the same change takes it offline", () => {
  const running = stateWhen(nothing);
  expect(keepsRunning("Web", sampleDefinition, running)).toBe(true);
  expect(keepsRunning("Web", withOnline(sampleDefinition, "Web", false), running)).toBe(false);
});
