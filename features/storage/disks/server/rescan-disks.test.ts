import { expect, it } from "vitest";
import { storageOperations } from "@/features/storage/disks/server/rescan-disks";
import { ids, partsWith, problemOf, runWith } from "@/features/storage/testing/operation";
import { problemError } from "@/protocol/phrase";
import { sampleDefinition } from "@/server/clusters/sample-reports";

it("a search that fails on one node fails as a whole, after the other nodes were searched", async () => {
  const run = runWith((node) => {
    if (node === "alpha") throw problemError({ code: "command.missing", params: { program: "lsblk" } });
    return { controllers: 1, added: ["sdc"], resized: [] };
  });
  const type = "cluster.rescan-disks";
  const { execute } = storageOperations()[type];
  const problem = await problemOf(execute(run, { ...ids, type }, partsWith(sampleDefinition)));
  expect(problem?.code).toBe("command.missing");
  expect(run.steps.map(({ node, state, finding }) => [node, state, finding?.code])).toEqual([
    ["alpha", "failed", undefined],
    ["beta", "succeeded", "storage.found"],
  ]);
});
