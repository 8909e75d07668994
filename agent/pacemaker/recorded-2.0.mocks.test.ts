import { beforeEach, expect, it, vi } from "vitest";
import { readAllocation } from "@/agent/pacemaker/allocation";
import { parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { simulate } from "@/agent/pacemaker/simulation";
import { actionsInText } from "@/agent/pacemaker/simulation-text";
import { tryOption } from "@/agent/pacemaker/try-option";
import { parseXml } from "@/agent/pacemaker/xml";
import { runCommand } from "@/agent/run-command";
import { recorded } from "@/agent/testing/files";
import { commandFailure, printed } from "@/agent/testing/task-doubles";

vi.mock("@/agent/run-command");

/** From Debian 11's Pacemaker 2.0.5: the group Web and the promoted Role run on alpha. */
const answerOf = (name: string) => recorded(`pacemaker/2.0/${name}`);

beforeEach(() => {
  vi.mocked(runCommand).mockImplementation(async (program, args, options) => {
    const prints = (name: string) => printed(answerOf(name));
    if (program === "crm_mon")
      return prints(options?.environment?.CIB_file ? "crm-mon-node-down.xml" : "crm-mon.xml");
    if (args.includes("--output-as=xml"))
      return { stdout: "", stderr: "crm_simulate: Unknown option --output-as=xml\n", exitCode: 0 };
    return prints(args.includes("--show-scores") ? "scores.txt" : "simulate-node-down.txt");
  });
});

it("the status has today's names of roles and types", () => {
  expect(
    parseCrmMon(answerOf("crm-mon.xml")).resources.map(({ type, role, nodes }) => `${type} ${role} ${nodes}`),
  ).toEqual([
    "ocf:pacemaker:Dummy started alpha",
    "ocf:pacemaker:Dummy started alpha",
    "ocf:pacemaker:Stateful promoted alpha",
    "ocf:pacemaker:Stateful unpromoted bravo",
  ]);
});

it("a failover is simulated without XML output", async () => {
  const { actions, outcome, promoted } = await simulate(parseXml(answerOf("cib.xml")), [
    "--node-down",
    "alpha",
  ]);
  expect(actions).toContainEqual({ action: "start", resource: "One", from: null, to: "bravo" });
  expect(actions).toContainEqual({ action: "promote", resource: "Role:0", from: null, to: "bravo" });
  expect(outcome).toEqual({ One: ["bravo"], Two: ["bravo"], Role: ["bravo"] });
  expect(promoted).toEqual({ Role: ["bravo"] });
});

it("moves, fencing and blocked actions are distinguished", () => {
  const attributesIn = (name: string) => actionsInText(answerOf(name))?.map(({ attributes }) => attributes);
  const move = { action: "move", resource: "One", source: "alpha", dest: "bravo", blocked: "false" };
  expect(attributesIn("simulate-fence.txt")).toEqual(expect.arrayContaining([{ node: "alpha" }, move]));
  expect(attributesIn("simulate-blocked.txt")).toContainEqual({
    action: "start",
    resource: "One",
    node: "bravo",
    blocked: "true",
  });
});

it("a summary that is missing or not understood is no answer", () => {
  expect(actionsInText("")).toBeNull();
  expect(actionsInText("Transition Summary:\n * Start   One\t(alpha)\n")).toBeNull();
  expect(actionsInText("Transition Summary:\n\n")).toEqual([]);
});

it("scores are read from the text", async () => {
  const scores = await readAllocation(answerOf("cib.xml"));
  expect(scores).toContainEqual({ resource: "One", node: "alpha", score: 200 });
  expect(scores).toContainEqual({ resource: "Two", node: "bravo", score: -1_000_000 });
});

it("only a refused option leads to the older command", async () => {
  const failsWith = (stderr: string) => {
    vi.mocked(runCommand).mockRejectedValue(commandFailure("crm_resource", 64, stderr));
    return tryOption("crm_resource", ["--move"], "--promoted", {});
  };
  expect(await failsWith("crm_resource: Unknown option --promoted")).toBeNull();
  await expect(failsWith("crm_resource: no such resource")).rejects.toThrow("no such resource");
});
