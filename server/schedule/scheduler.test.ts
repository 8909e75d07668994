import { describe, expect, it, vi } from "vitest";
import { phrase, problemError } from "@/protocol/phrase";
import type { DueWork, Schedule } from "@/server/schedule/schedule";
import { MINUTE, schedulerScene } from "@/server/schedule/testing/scheduler-scene";

/** Work of ann that is due at minute 10, and may start until minute 25. */
async function planned(change: Partial<DueWork> = {}) {
  const scene = schedulerScene();
  const stored = { state: "planned" };
  const work: DueWork = {
    clusterId: "c",
    by: "ann",
    at: 10 * MINUTE,
    latestStart: 25 * MINUTE,
    operationId: "o",
    start: (request) => request({ id: "o", type: "cluster.maintenance", clusterId: "c", on: true }),
    async close(skipped) {
      stored.state = skipped?.code ?? "started";
    },
    ...change,
  };
  const open = () => (stored.state === "planned" ? [work] : []);
  const schedule: Schedule = {
    plans: {
      kind: "drills",
      needs: "cluster.maintenance",
      creators: async () => open(),
      async drop() {
        stored.state = "dropped";
        return 1;
      },
      due: async (now) => open().filter(({ at }) => at <= now),
    },
  };
  const requests = vi.spyOn(scene.world, "onRequest");
  await scene.start(schedule);
  return { ...scene, schedule, stored, requests };
}
const refuse = (code: "database.down" | "drill.refused") => () => {
  throw problemError({ code });
};
const notRun = (reason: string) => [["attention.not-run-drills", reason]];

describe("planned work", () => {
  it("starts once when it is due, in its creator's name", async () => {
    const { atMinutes, requests, stored, shown } = await planned();
    await atMinutes(9);
    expect(requests).not.toHaveBeenCalled();
    await atMinutes(10, 11);
    expect(requests.mock.calls.map(([, by]) => by)).toEqual(["ann"]);
    expect([stored.state, shown()]).toEqual(["started", []]);
  });

  describe.each([
    ["a busy cluster", { isBusy: true }, { isBusy: false }, "schedule.busy"],
    ["an unreachable cluster", { seenBy: null }, { seenBy: "alpha" }, "schedule.unreachable"],
  ])("with %s", (_, fault, repair, reason) => {
    it("waits, and starts before its latest start", async () => {
      const { world, atMinutes, stored } = await planned();
      Object.assign(world, fault);
      await atMinutes(10, 23);
      expect(stored.state).toBe("planned");
      Object.assign(world, repair);
      await atMinutes(24);
      expect(stored.state).toBe("started");
    });

    it("is skipped at its latest start, with the reason", async () => {
      const { world, atMinutes, requests, stored, shown } = await planned();
      Object.assign(world, fault);
      await atMinutes(10, 25);
      expect(requests).not.toHaveBeenCalled();
      expect([stored.state, shown()]).toEqual([reason, notRun(reason)]);
    });
  });

  it("waits a minute for the last agent when an unreachable cluster returns", async () => {
    const { world, atMinutes, stored } = await planned();
    world.seenBy = null;
    await atMinutes(10, 15);
    Object.assign(world, { seenBy: "alpha", agent: "silent" });
    await atMinutes(15.5);
    expect(stored.state).toBe("planned");
    await atMinutes(16.5);
    expect(stored.state).toBe("started");
  });

  it("does not start late when the database returns", async () => {
    const { world, atMinutes, requests, shown } = await planned();
    world.database = "down";
    await atMinutes(10);
    world.database = "up";
    await atMinutes(25);
    expect(requests).not.toHaveBeenCalled();
    expect(shown()).toEqual(notRun("schedule.late"));
  });

  it("waits for what it names, and is skipped at once for an obstacle", async () => {
    const waiting = await planned({ waitsFor: phrase("drill.not-watched") });
    await waiting.atMinutes(10);
    expect(waiting.stored.state).toBe("planned");
    vi.useRealTimers();
    const blocked = await planned({ obstacle: phrase("drill.not-watched") });
    await blocked.atMinutes(10);
    expect(blocked.shown()).toEqual(notRun("drill.not-watched"));
  });

  it("is retried after a temporary refusal, and skipped after any other", async () => {
    const { world, atMinutes, requests, shown } = await planned();
    requests.mockImplementationOnce(refuse("database.down")).mockImplementationOnce(refuse("drill.refused"));
    await atMinutes(10, 11, 12);
    expect(requests).toHaveBeenCalledTimes(2);
    expect(shown()).toEqual(notRun("drill.refused"));
    expect(world.audit).toMatchObject([{ action: "schedule.fail", user: "ann", problem: "drill.refused" }]);
  });

  it.each([
    ["reported if its operation fails", "drill.refused", notRun("drill.refused")],
    ["not reported if a user cancels it", "cancelled.looked", []],
  ])("is %s", async (_, code, expected) => {
    const { world, atMinutes, shown } = await planned();
    await atMinutes(10, 11);
    const problem = { code, message: "", params: {}, detail: {} };
    world.operations.set("o", { requestedBy: "ann", state: "failed", problem });
    await atMinutes(12);
    expect(shown()).toEqual(expected);
  });

  it("is removed visibly, before it is due, when its creator loses the role", async () => {
    const { world, atMinutes, stored, shown } = await planned();
    world.hasRole = false;
    await atMinutes(1);
    expect(stored.state).toBe("dropped");
    expect(shown()).toEqual([["attention.schedules-dropped", "attention.dropped-drills"]]);
  });
});

describe("after a restart of the console", () => {
  it("work that was requested is neither repeated nor called late", async () => {
    const { world, atMinutes, requests, stored, shown } = await planned();
    world.operations.set("o", { requestedBy: "ann", state: "succeeded" });
    await atMinutes(60);
    expect(requests).not.toHaveBeenCalled();
    expect([stored.state, shown()]).toEqual(["started", []]);
  });

  it("work that is due waits a minute for the last agent", async () => {
    const { world, start, schedule, atMinutes, stored } = await planned();
    vi.setSystemTime(12 * MINUTE);
    world.agent = "silent";
    await start(schedule);
    await atMinutes(12.5);
    expect(stored.state).toBe("planned");
    await atMinutes(13);
    expect(stored.state).toBe("started");
  });

  it("an altered entry of the audit does not keep the scheduler from starting", async () => {
    const { world, start, schedule, atMinutes, shown } = await planned();
    await atMinutes(30);
    world.audit.push(...world.audit.map((entry) => ({ ...entry, values: "altered" })));
    await start(schedule);
    expect(shown()).toEqual(notRun("schedule.late"));
  });

  it("a skip does not blame the cluster, survives the next restart, and is shown for a week", async () => {
    const { world, start, schedule, atMinutes, shown } = await planned();
    vi.setSystemTime(30 * MINUTE);
    world.seenBy = null;
    await start(schedule);
    await atMinutes(30);
    await start(schedule);
    expect(shown()).toEqual(notRun("schedule.late"));
    await atMinutes(31 + 7 * 24 * 60);
    expect(shown()).toEqual([]);
  });
});

it("a duty waits for its cluster without a limit, and an error of another schedule does not stop it", async () => {
  const { world, start, atMinutes } = schedulerScene();
  const duty = { clusterId: "c", start: vi.fn(async () => {}) };
  await start({ duties: refuse("database.down") }, { duties: () => [duty] });
  world.isBusy = true;
  await atMinutes(0, 10_000);
  expect(duty.start).not.toHaveBeenCalled();
  world.isBusy = false;
  await atMinutes(10_001);
  expect(duty.start).toHaveBeenCalledOnce();
});
