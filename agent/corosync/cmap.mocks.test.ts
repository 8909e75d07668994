import { expect, it, vi } from "vitest";
import { readCmap } from "@/agent/corosync/cmap";
import { runCommand } from "@/agent/run-command";
import { commandFailure } from "@/agent/testing/task-doubles";

vi.mock("@/agent/run-command");

const endsWithOne = (stderr: string) =>
  vi.mocked(runCommand).mockRejectedValue(commandFailure("corosync-cmapctl", 1, stderr));

it("a cluster without knet has no statistics of links, which is no failure", async () => {
  endsWithOne("");
  expect(await readCmap("stats", "stats.knet")).toEqual(new Map());
});

it("a Corosync that does not answer is a failure", async () => {
  endsWithOne("Failed to initialize the cmap API. Error CS_ERR_LIBRARY");
  await expect(readCmap("stats", "stats.knet")).rejects.toThrow(/CS_ERR_LIBRARY/);
});
