import { expect, test, vi } from "vitest";
import { readQuorum, witnessVotes } from "@/agent/corosync/quorum-tool";
import { runCommand } from "@/agent/run-command";
import { recorded } from "@/agent/testing/files";
import { printed } from "@/agent/testing/task-doubles";
import { ProblemError } from "@/protocol/problem";

vi.mock("@/agent/run-command");

const whole = recorded("corosync/quorumtool-witness.txt");
const prints = (stdout: string) => async () => printed(stdout);
const fails = (code: string) => () => Promise.reject(new ProblemError({ code, message: code }));

test("a whole answer gives the witness's vote", async () => {
  vi.mocked(runCommand).mockImplementation(prints(whole));
  expect(await witnessVotes()).toBe(true);
});

test.each([
  ["stops before the votes", prints(whole.slice(0, whole.indexOf("Votequorum information")))],
  ["stops before the members", prints(whole.replace("\nMembership", "Unable to get node 1 info\n$&"))],
  ["hangs", fails("command.timeout")],
])("quorum is unknown, and a wait goes on, if Corosync %s", async (_, answer) => {
  vi.mocked(runCommand).mockImplementation(answer);
  await expect(readQuorum()).rejects.toMatchObject({ problem: { code: "quorum.unknown" } });
  expect(await witnessVotes()).toBe(false);
});

test("a missing tool is named as the cause", async () => {
  vi.mocked(runCommand).mockImplementation(fails("command.missing"));
  await expect(readQuorum()).rejects.toMatchObject({ problem: { code: "command.missing" } });
});
