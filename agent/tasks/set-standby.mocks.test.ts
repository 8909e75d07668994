import { expect, test, vi } from "vitest";
import { parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { readCrmMon } from "@/agent/pacemaker/live";
import { setStandby } from "@/agent/tasks/set-standby";
import { recorded } from "@/agent/testing/files";
import { taskContext } from "@/agent/testing/task-doubles";

vi.mock("@/agent/pacemaker/live", () => ({ readCrmMon: vi.fn() }));
vi.mock("@/agent/run-command", () => ({ runCommand: async () => ({ stdout: "", stderr: "", exitCode: 0 }) }));

test("a drain does not wait for its deadline when the remaining resources are blocked", async () => {
  const blocked = recorded("pacemaker/crm-mon-running.xml")
    .replace('standby="false"', 'standby="true"')
    .replaceAll('blocked="false"', 'blocked="true"');
  vi.mocked(readCrmMon).mockResolvedValue(parseCrmMon(blocked));
  await expect(setStandby({ node: "alpha", on: true, seconds: 2 }, taskContext(2000))).rejects.toMatchObject({
    problem: { code: "node.drain-blocked", params: { resources: "Web-Address, Web-Server" } },
  });
});
