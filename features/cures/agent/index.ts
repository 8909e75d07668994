import { createHash } from "node:crypto";
import type { FeatureAgent } from "@/agent/feature-agent";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { planCopy } from "@/features/cures/agent/copy/copy-data";
import { readData } from "@/features/cures/agent/copy/read-data";
import type { CopyTools } from "@/features/cures/agent/copy/source";
import { planHosts } from "@/features/cures/agent/hosts-file";
import { planInstall } from "@/features/cures/agent/install";
import { planListen } from "@/features/cures/agent/listen/running-service";
import { planSetListen, readListen } from "@/features/cures/agent/listen/stopped-service";
import type { Plan } from "@/features/cures/agent/plan";
import { restoreFiles } from "@/features/cures/agent/replace-files";
import { planSoftdog } from "@/features/cures/agent/softdog";
import { planDisable, planRestore, planStart, planUnmask } from "@/features/cures/agent/unit-cures";
import type { Cure, DataCopy, Preview } from "@/features/cures/protocol";
import { problemError } from "@/protocol/phrase";

function planOf(cure: Cure, tools: CopyTools): Promise<Plan> {
  switch (cure.kind) {
    case "stop-unit":
    case "disable-unit":
      return planDisable(cure);
    case "restore-unit":
      return planRestore(cure);
    case "start-unit":
      return planStart(cure);
    case "unmask-unit":
      return planUnmask(cure);
    case "listen":
      return planListen(cure);
    case "set-listen":
      return planSetListen(cure);
    case "copy-data":
      return planCopy(cure, tools);
    case "add-hosts":
      return planHosts(cure);
    case "install":
      return planInstall(cure);
    case "load-softdog":
      return planSoftdog();
  }
}

function previewOf({ effects, harms = [], changes = [] }: Plan): Preview {
  const shown = { effects, harms, changes };
  return { ...shown, digest: createHash("sha256").update(JSON.stringify(shown)).digest("hex") };
}

export function cureAgent(tools: CopyTools) {
  const preview: Executor<"cure.preview"> = async ({ cure }) => previewOf(await planOf(cure, tools));
  const apply = async ({ cure, digest }: { cure: Cure; digest: string }, context: TaskContext) => {
    await restoreFiles();
    const plan = await planOf(cure, tools);
    if (plan.effects.length === 0) return {};
    if (previewOf(plan).digest !== digest) throw problemError({ code: "cures.outdated" });
    await plan.apply(context);
    return {};
  };
  return {
    executors: {
      "cure.preview": preview,
      "cure.apply": apply,
      "cure.install": apply,
      "cure.read-listen": readListen,
      "cure.read-data": (copy: DataCopy) => readData(copy, tools),
    },
  } as const satisfies FeatureAgent;
}
