import { describe, expect, it } from "vitest";
import type { DrillFailure } from "@/features/drills/protocol";
import { faultSince } from "@/features/drills/protocol-faults";
import { type AskAgent, checkDrill } from "@/features/drills/server/check-drill";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { TaskType } from "@/protocol/agent-task";
import type { ClusterState } from "@/protocol/console-state";
import { ProblemError } from "@/protocol/problem";
import { timedDefinition, wellState } from "@/server/clusters/sample-state";

async function check(
  failure: DrillFailure,
  protocol: number,
  refusal: string | null = null,
  state: ClusterState = wellState(),
) {
  const asked: [TaskType, unknown][] = [];
  const ask: AskAgent = async (_on, type, input) => {
    asked.push([type, input]);
    const code = type === "fault.check" ? refusal : "simulation.failed";
    if (code) throw new ProblemError({ code, message: "Not here." });
    return { processes: 0, lacks: [] } as never;
  };
  const clockHostOf = () => ({ protocol, isConsoles: false });
  const plan = { failure, probes: [{ group: "Web", address: "192.0.2.30", port: 80 }], promisedMs: 100 };
  const { obstacles } = await checkDrill(
    { definition: timedDefinition, state, other: null, clockHostOf },
    plan,
    ask,
  );
  const faults = asked.filter(([type]) => type === "fault.check").map(([, input]) => input);
  return {
    obstacles: obstacles.map(({ code }) => code),
    faults,
    simulated: asked.some(([type]) => type === "simulate"),
  };
}

it("a drill that the cluster's state forbids is refused without waiting for the scheduler", async () => {
  const killed: DrillFailure = { kind: "service-killed", resource: "Address" };
  const { quorum, ...rest } = wellState();
  const lost = { ...rest, quorum: quorum && { ...quorum, quorate: false } };
  expect(await check(killed, PROTOCOL_VERSION, null, lost)).toMatchObject({
    obstacles: ["drill.no-quorum"],
    simulated: false,
  });
  expect(await check(killed, PROTOCOL_VERSION)).toMatchObject({
    obstacles: ["drill.standby-unknown"],
    simulated: true,
  });
});

const clock: DrillFailure = { kind: "clock-changed", node: "beta" };
const tooOld = faultSince["clock-ahead"] - 1;

describe("the check of a drill that sets a clock", () => {
  it("asks the agent of that node, and shows its objections", async () => {
    const { obstacles, faults } = await check(clock, PROTOCOL_VERSION, "fault.clock-not-own");
    expect(faults).toEqual([{ fault: { kind: "clock-ahead", minutes: 60 } }]);
    expect(obstacles).toContain("fault.clock-not-own");
    expect(obstacles).not.toContain("drill.agent-too-old");
  });

  it("does not ask an agent that would not understand the question, and says to update it", async () => {
    const { obstacles, faults } = await check(clock, tooOld);
    expect(faults).toEqual([]);
    expect(obstacles).toContain("drill.agent-too-old");
  });

  it("asks such an agent all that it knows", async () => {
    const cable: DrillFailure = { kind: "cable-pulled", node: "beta", network: "Public", seconds: 5 };
    const { obstacles, faults } = await check(cable, tooOld);
    expect(faults).toHaveLength(1);
    expect(obstacles).not.toContain("drill.agent-too-old");
  });
});
