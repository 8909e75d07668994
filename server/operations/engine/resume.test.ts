import { randomBytes, randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { RESUMED_WITHIN_MS } from "@/protocol/job";
import { problemError } from "@/protocol/phrase";
import type { AgentHub, JobOptions, RunTaskOptions } from "@/server/agents/agent-hub";
import { createLog } from "@/server/log";
import { Journals } from "@/server/operations/engine/journals";
import { OperationRun } from "@/server/operations/engine/operation-run";

const key = randomBytes(32);
const on = { name: "alpha", serverId: randomUUID() };
const request = { id: randomUUID(), type: "packages.install" as const, serverIds: [on.serverId] };
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "understudy-journals-"));
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(folder, { recursive: true });
});

/** A console that runs the operation up to its job. */
async function start() {
  const journals = new Journals(folder, key, createLog("silent"));
  const earlier = (await journals.all()).get(request.id) ?? null;
  const sent: { job?: JobOptions; fail(): void }[] = [];
  const runTask = (_server: string, _type: string, _input: unknown, { job }: RunTaskOptions) =>
    new Promise((_, reject) => sent.push({ job, fail: () => reject(problemError({ code: "agent.busy" })) }));
  const run = new OperationRun(request.id, "root", { runTask } as unknown as AgentHub, () => {}, {
    earlier,
    save: (done) => journals.save({ ...done, request, targets: [] }),
    forget: () => journals.remove(request.id),
  });
  const password = await run.once("password", async () => randomUUID());
  const rollBack = vi.fn();
  const end = run.job(on, "packages.install", { packages: ["corosync"] }).catch(rollBack);
  return { run, journals, password, rollBack, end, ...(await vi.waitUntil(() => sent[0], 10_000)) };
}

it("L6: a restarted console finds the same job and earlier results, which are not stored in clear text", async () => {
  const { password, job } = await start();
  expect(await start()).toMatchObject({ password, job: { id: job?.id, isResumed: true } });
  expect(readFileSync(join(folder, "running-operations", request.id), "latin1")).not.toContain(password);
});

it("L4: an operation that has begun to roll back is not resumed", async () => {
  const { fail, end, journals } = await start();
  fail();
  await end;
  expect((await journals.all()).size).toBe(0);
});

it("L7: nor is one that was interrupted more than a day ago", async () => {
  const { journals } = await start();
  vi.setSystemTime(Date.now() + RESUMED_WITHIN_MS + 1);
  expect((await journals.all()).size).toBe(0);
});

it("a failure during the console's shutdown rolls nothing back, and the operation is resumed", async () => {
  const { fail, journals, rollBack } = await start();
  await journals.close();
  fail();
  expect((await start()).job?.isResumed).toBe(true);
  expect(rollBack).not.toHaveBeenCalled();
});

it("a finished part is not repeated, and its names do not hide work of the next part", async () => {
  const work = vi.fn(async () => {});
  const perform = (run: OperationRun, name: string) => run.part(name, () => run.once("work", work));
  await perform((await start()).run, "first");
  const { run } = await start();
  await perform(run, "first");
  expect(work).toHaveBeenCalledTimes(1);
  await perform(run, "second");
  expect(work).toHaveBeenCalledTimes(2);
});

it("L4: a job of the rollback does not make the operation resumable again", async () => {
  const { run, journals } = await start();
  await run.stopResuming();
  void run.job(on, "packages.install", { packages: ["pacemaker"] }, { key: "undo" });
  await run.once("later", async () => {});
  expect((await journals.all()).size).toBe(0);
});
