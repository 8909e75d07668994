import { setTimeout as pause } from "node:timers/promises";
import { readBootId } from "@/agent/host/system";
import { followedAt } from "@/agent/jobs/await-jobs";
import { JobFiles, type JobRequest } from "@/agent/jobs/job-files";
import { hasUnit, startUnit, unitOf } from "@/agent/jobs/job-unit";
import { sweepJobs } from "@/agent/jobs/sweep-jobs";
import { resultIfInstalled } from "@/agent/tasks/install-packages";
import type { Executor } from "@/agent/tasks/task-context";
import { agentTasks, type JobType, type TaskKind } from "@/protocol/agent-task";
import { problemError } from "@/protocol/phrase";

const ANSWERS_AFTER_MS = 2000;
const STARTS_PER_BOOT = 3;

let starting: Promise<void> = Promise.resolve();

export const startJob: Executor<"job.start"> = async ({ id, type, input }) => {
  const kind = (agentTasks as Record<string, TaskKind>)[type];
  if (!kind?.isJob) throw problemError({ code: "job.unknown" });
  const request = { type: type as JobType, input: kind.input.parse(JSON.parse(input)) };
  const job = new JobFiles(id);
  await sweepJobs();
  // The console has given up a start that waited behind other tasks for so long.
  if (followedAt.has(id) || job.has("request") || job.has("end")) return {};
  const start = begin(job, request);
  starting = start.catch(() => {});
  await start;
  return {};
};

async function begin(job: JobFiles, request: JobRequest): Promise<void> {
  await job.write("request", request);
  // Wizards often ask for packages that are there, and a job's process takes seconds to start. The job reports any failure.
  const result =
    request.type === "packages.install" &&
    (await resultIfInstalled(agentTasks[request.type].input.parse(request.input)).catch(() => null));
  await (result ? job.end({ state: "succeeded", result }) : keepRunning(job));
}

export const followJob: Executor<"job.follow"> = async ({ id, cancel }, context) => {
  followedAt.set(id, performance.now());
  await starting;
  const job = new JobFiles(id);
  if (!job.has("request") && !job.has("end")) return { state: "unknown" };
  if (cancel) await job.write("cancel", true);
  await keepRunning(job);
  for (const until = performance.now() + ANSWERS_AFTER_MS; performance.now() < until; await pause(100)) {
    const end = await job.read("end");
    // A cancelled command may write until its unit is gone.
    if (!end || (await hasUnit(id))) continue;
    followedAt.delete(id);
    context.changed();
    return end;
  }
  return { state: "running", progress: await job.read("progress") };
};

async function keepRunning(job: JobFiles): Promise<void> {
  // In this order: a job records its end before its unit goes.
  if (await hasUnit(job.id)) return;
  const request = await job.read("request");
  if (!request || job.has("end")) return;
  const bootId = await readBootId();
  const starts = await job.read("starts");
  const count = starts?.bootId === bootId ? starts.count : 0;
  if (count >= STARTS_PER_BOOT) {
    const { problem } = problemError({
      code: "job.killed",
      params: { count, command: `journalctl -u ${unitOf(job.id)}` },
    });
    await job.end({ state: "failed", problem });
    return sweepJobs();
  }
  await job.write("starts", { bootId, count: count + 1 });
  await startUnit(job.id, request.type).catch(async (thrown) => {
    // systemd starts nothing during a shutdown.
    await job.write("starts", { bootId, count });
    throw thrown;
  });
}
