import { existsSync } from "node:fs";
import type { Executor } from "@/agent/tasks/task-context";
import { requireNotOfCluster } from "@/features/cures/agent/guards";
import { planEdits, readFiles } from "@/features/cures/agent/listen/configuration";
import { apacheMainFiles, usualUnits } from "@/features/cures/agent/listen/layouts";
import { programs } from "@/features/cures/agent/listen/programs";
import type { Plan } from "@/features/cures/agent/plan";
import { replaceFiles } from "@/features/cures/agent/replace-files";
import { readUnit, withDependants } from "@/features/cures/agent/units";
import type { CureOf } from "@/features/cures/protocol";
import { problemError } from "@/protocol/phrase";

export const readListen: Executor<"cure.read-listen"> = async ({ program, file, port }) => {
  const files = await readFiles([file]);
  return { addresses: files ? [...new Set(programs[program].syntax.addresses(files, port))] : [] };
};

export async function planSetListen({ program, file, port, address }: CureOf<"set-listen">): Promise<Plan> {
  const units = await Promise.all(usualUnits[program].map(readUnit));
  await requireNotOfCluster(units);
  // Its next reload would fail on an address that this server does not have.
  const [running] = await withDependants(units);
  if (running) throw problemError({ code: "cures.stop-first", params: { unit: running.id } });
  const main = program === "apache" ? apacheMainFiles(file).filter(existsSync) : [file];
  const { edits, test, ...shown } = await planEdits(program, main, port, address);
  return { ...shown, apply: () => replaceFiles(edits, { test }) };
}
