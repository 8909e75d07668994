import { expect, test, vi } from "vitest";
import { parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { readCrmMon } from "@/agent/pacemaker/live";
import { waitForResources } from "@/agent/tasks/wait-for-resources";
import { recorded } from "@/agent/testing/files";
import { taskContext } from "@/agent/testing/task-doubles";

vi.mock("@/agent/pacemaker/live", () => ({ readCrmMon: vi.fn() }));
vi.mock("@/agent/pacemaker/crm-resource", () => ({
  waitUntilSettled: () => Promise.reject(new Error("busy")),
}));

const running = recorded("pacemaker/crm-mon-running.xml");
const failed = running.replaceAll('failed="false"', 'failed="true"');

function waitWith(status: string) {
  vi.mocked(readCrmMon).mockResolvedValue(parseCrmMon(status));
  return waitForResources({ active: ["Web-Server"], inactive: [], seconds: 0 }, taskContext(0));
}

test("a resource whose start has just failed is not online", async () => {
  await expect(waitWith(failed)).rejects.toMatchObject({ problem: { code: "resources.not-settled" } });
});

test("a resource is online if it runs, also with a failure that the cluster ignores", async () => {
  for (const status of [running, failed.replaceAll('failure_ignored="false"', 'failure_ignored="true"')])
    await expect(waitWith(status)).resolves.toHaveProperty("waitedMs");
});

test("a failed check during maintenance does not hold up a restart of the cluster service", async () => {
  await expect(waitWith(failed.replaceAll('managed="true"', 'managed="false"'))).resolves.toHaveProperty(
    "waitedMs",
  );
});
