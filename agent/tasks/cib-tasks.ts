import { setTimeout as pause } from "node:timers/promises";
import { applyCib, checkGuard, epochOf, readCib } from "@/agent/pacemaker/cib";
import { readParsedCib } from "@/agent/pacemaker/live";
import { replaceSections } from "@/agent/pacemaker/replace-sections";
import { parseXml } from "@/agent/pacemaker/xml";
import type { Executor } from "@/agent/tasks/task-context";
import { ProblemError } from "@/protocol/problem";

/**
 * Pacemaker itself changes the CIB all the time (results of monitors, nodes that join). While the guard still holds,
 * or there is none, such a change is no reason to give up. After a join, the changes come for several seconds.
 */
const QUICK_ATTEMPTS = 5;
const PAUSE_MS = 1000;
const LAST_ATTEMPT_MS = 5000;

export const applyConfiguration: Executor<"cib.apply"> = async ({ configuration, guard }, context) => {
  for (let attempt = 1; ; attempt++) {
    const live = await readCib();
    checkGuard(parseXml(live), guard);
    try {
      // The live epoch stays in it, so Pacemaker itself refuses it when someone is quicker.
      await applyCib(replaceSections(live, configuration), live);
      return { epoch: epochOf(await readParsedCib()) };
    } catch (thrown) {
      const quicker = thrown instanceof ProblemError && thrown.problem.code === "cib.changed";
      if (!quicker) throw thrown;
      if (attempt < QUICK_ATTEMPTS) continue;
      if (context.remainingMs() < LAST_ATTEMPT_MS) throw thrown;
      await pause(PAUSE_MS, null, { signal: context.signal });
    }
  }
};

export const readConfiguration: Executor<"cib.read"> = async () => {
  const xml = await readCib();
  return { xml, epoch: epochOf(parseXml(xml)) };
};
