import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { readFarms } from "@/features/load-balancing/agent/read-farms";
import { inspectionSchema } from "@/features/load-balancing/protocol";

/** By the resource agent, so that a server is checked as it will be when it serves. */
const inspect: Executor<"farm.inspect"> = async (input, context) => {
  const { stdout } = await runCommand("/usr/lib/ocf/resource.d/understudy/farm", ["inspect"], {
    input: JSON.stringify(input),
    timeoutMs: context.remainingMs(),
  });
  return inspectionSchema.parse(JSON.parse(stdout));
};

const read: Executor<"farm.read"> = async () => ({ farms: (await readFarms()) ?? [] });

export const farmExecutors = { "farm.inspect": inspect, "farm.read": read } as const;
