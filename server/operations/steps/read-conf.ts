import { toProblem } from "@/protocol/problem";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const ABSENT = ["corosync-conf.missing", "agent.lost", "agent.not-connected", "agent.not-understood"];

/**
 * A node's corosync.conf; null if the node has none or its agent has just gone.
 * @throws ProblemError if the file cannot be read, because it may then contain anything
 */
export const readConf = (run: OperationRun, node: Participant): Promise<string | null> =>
  run.task(node, "cluster.read-configuration", {}).then(
    ({ corosyncConf }) => corosyncConf,
    (thrown) => {
      if (ABSENT.includes(toProblem(thrown).code)) return null;
      throw thrown;
    },
  );
