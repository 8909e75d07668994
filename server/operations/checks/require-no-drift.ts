import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { driftOf } from "@/compiler/live-configuration";
import type { ConfigurationChange } from "@/protocol/configuration-change";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { connectedNodes } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { readConf } from "@/server/operations/steps/read-conf";

/**
 * What others changed would be overwritten without a word. Answers the epoch at which nothing differed.
 * @param stages other definitions whose corosync.conf a node may have
 * @throws ProblemError `cluster.drifted`
 */
export async function requireNoDrift(
  run: OperationRun,
  { definition, secrets }: StoredDefinition,
  on: Participant,
  stages: Definition[] = [],
): Promise<string> {
  const [{ xml, epoch }, inConfs] = await Promise.all([
    run.task(on, "cib.read", {}),
    confDrift(run, definition, stages),
  ]);
  const drift = [...inConfs, ...driftOf(definition, secrets, xml)];
  if (drift.length > 0) throw drifted(definition.name, drift);
  return epoch;
}

/** What differs in corosync.conf of the connected nodes. A node without the file has nothing to be overwritten. */
async function confDrift(
  run: OperationRun,
  definition: Definition,
  stages: Definition[],
): Promise<ConfigurationChange[]> {
  const accepted = [definition, ...stages].map((each) => compile(each, "masked").corosyncConf);
  const changes = await Promise.all(
    connectedNodes(run, definition).map(async (node) => {
      const found = await readConf(run, node);
      if (found === null) return [];
      const drifts = accepted.map((conf) => confChanges(`${node.name}: corosync.conf`, conf, found));
      return drifts.some((drift) => drift.length === 0) ? [] : (drifts[0] ?? []);
    }),
  );
  return changes.flat();
}

/** admin_epoch.epoch of admin_epoch.epoch.num_updates: status updates do not count as a change. */
export const guardOf = (epoch: string) => epoch.split(".").slice(0, 2).join(".");

const drifted = (cluster: string, drift: ConfigurationChange[]) =>
  problemError({
    code: "cluster.drifted",
    params: { cluster, count: drift.length },
    detail: {
      text: drift
        .map(
          ({ object, field, ours, theirs }) => `${object} ${field ?? ""}: ${ours ?? "–"} → ${theirs ?? "–"}`,
        )
        .join("\n"),
    },
  });
