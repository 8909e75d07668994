import { isMounted } from "@/agent/disks/mounts";
import { diskOf, hasData, isUnfinished } from "@/features/cures/agent/copy/destination";
import { type CopyTools, isOutdated, measureSource, withSource } from "@/features/cures/agent/copy/source";
import type { DataCopy } from "@/features/cures/protocol";
import type { TaskResult } from "@/protocol/agent-task";
import { phrase } from "@/protocol/phrase";
import { asPhrase, toProblem } from "@/protocol/problem";

type Found = TaskResult<"cure.read-data">;

const MEASURE_MS = 10_000;

async function read(copy: DataCopy, tools: CopyTools): Promise<Found> {
  const disk = await diskOf(copy);
  const hasDisk = await isMounted(disk);
  const found = (state: Found["copy"], obstacle: Found["obstacle"] = null) => ({
    hasDisk,
    copy: state,
    obstacle,
  });
  if (hasDisk && (await isUnfinished(copy, disk))) return found("unfinished");
  if (!hasDisk || (await hasData(copy.to)))
    return found((await isOutdated(copy, disk, tools)) ? "outdated" : "none");
  const signal = AbortSignal.timeout(MEASURE_MS);
  try {
    await withSource(copy, disk, (source) => measureSource(source, copy, disk, signal));
    return found("possible");
  } catch (thrown) {
    const problem = toProblem(thrown);
    if (problem.code === "cures.no-data") return found("none");
    return found(
      "possible",
      signal.aborted ? phrase("cures.unmeasured", { from: copy.from }) : asPhrase(problem),
    );
  }
}

const underWay = new Map<string, Promise<Found>>();

/** A wizard asks every few seconds, so requests that overlap share one search. */
export function readData(copy: DataCopy, tools: CopyTools): Promise<Found> {
  const key = JSON.stringify(copy);
  const reading = underWay.get(key) ?? read(copy, tools).finally(() => underWay.delete(key));
  underWay.set(key, reading);
  return reading;
}
