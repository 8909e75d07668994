import { z } from "zod";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { type Engine, engineNames, inspectionSchema } from "@/features/database-replication/protocol";
import { problemError } from "@/protocol/phrase";

const RESOURCE_AGENT = "/usr/lib/ocf/resource.d/understudy/database";
const TIMEOUT_MS = 1_750_000;

const refusalSchema = z.object({
  fault: z.enum([
    "left-over",
    "not-installed",
    "starts-at-boot",
    "port-taken",
    "no-login",
    "replicates",
    "layout",
    "has-primary",
    "unusable",
    "not-standby",
    "failed",
  ]),
  detail: z.string(),
});

/** The resource agent does the work, because a rejoin needs the same steps without this agent. */
async function ask(action: string, input: { engine: Engine; node: string }): Promise<object> {
  const { stdout } = await runCommand(RESOURCE_AGENT, [action], {
    input: JSON.stringify(input),
    environment: { OCF_RESKEY_engine: input.engine },
    timeoutMs: TIMEOUT_MS,
  });
  const answer: object = JSON.parse(stdout);
  if (!("fault" in answer)) return answer;
  const { fault, detail } = refusalSchema.parse(answer);
  throw problemError({
    code: `replication.${fault}`,
    params: { node: input.node, engine: engineNames[input.engine], detail },
  });
}

const inspect: Executor<"database.inspect"> = async (input) =>
  inspectionSchema.parse(await ask("inspect", input));
const prepare: Executor<"database.prepare"> = (input) => ask("prepare", input).then(() => ({}));
const request: Executor<"database.request"> = (input) => ask(input.action, input).then(() => ({}));

export const databaseExecutors = {
  "database.inspect": inspect,
  "database.prepare": prepare,
  "database.request": request,
} as const;
