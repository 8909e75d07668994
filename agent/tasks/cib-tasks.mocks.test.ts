import { expect, it, vi } from "vitest";
import { applyCib } from "@/agent/pacemaker/cib";
import { applyConfiguration } from "@/agent/tasks/cib-tasks";
import { taskContext } from "@/agent/testing/task-doubles";
import { problemError } from "@/protocol/phrase";

vi.mock("@/agent/pacemaker/cib", () => ({
  readCib: async () => "<cib/>",
  checkGuard: () => {},
  epochOf: () => "0.11.0",
  applyCib: vi.fn(),
}));
vi.mock("@/agent/pacemaker/live", () => ({ readParsedCib: async () => null }));
vi.mock("@/agent/pacemaker/replace-sections", () => ({ replaceSections: () => "<cib/>" }));

function applyAfter(conflicts: number, remainingMs: number) {
  let left = conflicts;
  vi.mocked(applyCib).mockImplementation(async () => {
    if (left-- > 0) throw problemError({ code: "cib.changed", params: { live: "?", guard: "0.10" } });
  });
  return applyConfiguration({ configuration: "<configuration/>", guard: null }, taskContext(remainingMs));
}

it("a configuration is applied although Pacemaker's own changes come first five times", async () => {
  expect(await applyAfter(5, 60_000)).toEqual({ epoch: "0.11.0" });
});

it("the conflict is reported when the deadline is near", async () => {
  await expect(applyAfter(5, 1000)).rejects.toMatchObject({ problem: { code: "cib.changed" } });
});
