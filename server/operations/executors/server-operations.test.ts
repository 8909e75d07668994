import { expect, it } from "vitest";
import type { TaskType } from "@/protocol/agent-task";
import { ALPHA, BETA } from "@/server/clusters/sample-reports";
import { installPackages } from "@/server/operations/executors/server-operations";
import { failure, runWith } from "@/server/operations/testing/operation-scene";

it("an installation that failed on one server ends after those on the others, so that every step has its result", async () => {
  let finish = () => {};
  const installed = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const runTask = async (server: string, type: TaskType) => {
    if (type === "host.report") return { packages: {} };
    if (server === ALPHA) {
      // Long after the other one has failed.
      setImmediate(finish);
      await installed;
      return {};
    }
    throw failure("packages.failed", "No package source answers.");
  };
  const run = runWith(runTask);
  const parts = { participant: (serverId: string) => ({ name: serverId, serverId }), clockOf: () => null };
  const request = { id: ALPHA, type: "packages.install" as const, serverIds: [ALPHA, BETA] };
  await expect(installPackages(run, request, parts)).rejects.toThrow("No package source answers.");
  expect(run.steps.map(({ state }) => state)).toEqual(["succeeded", "failed"]);
});
