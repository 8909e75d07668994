import { beforeEach, expect, test, vi } from "vitest";
import { parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { readCrmMon } from "@/agent/pacemaker/live";
import { devicesFor, fenceNode as fence } from "@/agent/pacemaker/stonith-admin";
import { runCommand } from "@/agent/run-command";
import { fenceNode } from "@/agent/tasks/fence-node";
import { recorded } from "@/agent/testing/files";
import { printed, taskContext } from "@/agent/testing/task-doubles";

vi.mock("@/agent/own-name", () => ({ ownName: { now: "bravo" } }));
vi.mock("@/agent/pacemaker/live");
vi.mock("@/agent/pacemaker/stonith-admin");
vi.mock("@/agent/run-command");

const quorate = recorded("corosync/quorumtool.txt");
const corosyncAnswers = (stdout: string, exitCode: number) =>
  vi.mocked(runCommand).mockResolvedValue(printed(stdout, exitCode));
const loseQuorum = () => corosyncAnswers(quorate.replace("Yes", "No"), 2);
const switchAlpha = (action: "on" | "off") =>
  fenceNode({ node: "alpha", action, seconds: 10 }, taskContext());

beforeEach(() => {
  vi.resetAllMocks();
  corosyncAnswers(quorate, 0);
  vi.mocked(readCrmMon).mockResolvedValue(parseCrmMon(recorded("pacemaker/crm-mon-running.xml")));
  vi.mocked(devicesFor).mockResolvedValue(["power-switch"]);
});

test("a node fences under an older Corosync, whose tool exits with 1 for quorum", async () => {
  corosyncAnswers(recorded("corosync/2.4/quorumtool.txt"), 1);
  await switchAlpha("off");
  expect(fence).toHaveBeenCalledWith("alpha", "off", 10);
});

test("a node that loses quorum while it lists the devices does not fence", async () => {
  vi.mocked(devicesFor).mockImplementation(async () => {
    loseQuorum();
    return ["power-switch"];
  });
  await expect(switchAlpha("off")).rejects.toMatchObject({ problem: { code: "fence.no-quorum" } });
  expect(fence).not.toHaveBeenCalled();
});

test("a node whose Corosync does not answer names that cause, and does not fence", async () => {
  corosyncAnswers("", 1);
  await expect(switchAlpha("off")).rejects.toMatchObject({ problem: { code: "quorum.unknown" } });
  expect(fence).not.toHaveBeenCalled();
});

test("a node without quorum switches another on", async () => {
  loseQuorum();
  await switchAlpha("on");
  expect(fence).toHaveBeenCalledWith("alpha", "on", 10);
});
