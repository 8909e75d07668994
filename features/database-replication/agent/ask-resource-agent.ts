import { z } from "zod";
import { readFamily } from "@/agent/distribution/family";
import { choicesFor } from "@/agent/distribution/package-names";
import { runCommand } from "@/agent/run-command";
import {
  type Engine,
  engineNames,
  enginePackages,
  oldestVersions,
} from "@/features/database-replication/protocol";
import type { Family } from "@/protocol/distribution";
import { problemError } from "@/protocol/phrase";

const RESOURCE_AGENT = "/usr/lib/ocf/resource.d/understudy/database";
const TIMEOUT_MS = 1_750_000;

const refusalSchema = z.object({
  fault: z.enum([
    "left-over",
    "not-installed",
    "not-initialised",
    "not-mounted",
    "unit-options",
    "starts-at-boot",
    "port-taken",
    "no-login",
    "replicates",
    "layout",
    "has-primary",
    "unusable",
    "not-standby",
    "not-primary",
    "has-copy",
    "other-version",
    "other-settings",
    "too-small",
    "several-instances",
    "no-instance",
    "lacks",
    "not-running",
    "failed",
  ]),
  detail: z.string(),
});

/** The resource agent does the work, because a rejoin needs the same steps without this agent. */
export async function askResourceAgent<Input extends { engine: Engine; node: string }>(
  action: string,
  input: Input,
  timeoutMs = TIMEOUT_MS,
): Promise<object> {
  const { stdout } = await runCommand(RESOURCE_AGENT, [action], {
    input: JSON.stringify(input),
    environment: {
      OCF_RESKEY_engine: input.engine,
      OCF_RESKEY_CRM_meta_timeout: String(Math.round(timeoutMs)),
    },
    timeoutMs,
  });
  return answerOf(stdout, input, await readFamily());
}

/** @throws ProblemError `replication.…` if the resource agent has refused */
export function answerOf(
  stdout: string,
  input: { engine: Engine; node: string },
  family: Family = "debian",
): object {
  const answer: object = JSON.parse(stdout);
  if (!("fault" in answer)) return answer;
  const { fault, detail } = refusalSchema.parse(answer);
  throw problemError({
    code: `replication.${fault}`,
    params: {
      node: input.node,
      engine: engineNames[input.engine],
      detail,
      ...(fault === "not-installed" && {
        package: choicesFor(family, enginePackages[input.engine])[0][0],
        version: oldestVersions[input.engine],
      }),
    },
  });
}
