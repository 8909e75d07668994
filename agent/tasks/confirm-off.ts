import { askQuorum, type Quorum, readQuorum } from "@/agent/corosync/quorum-tool";
import { ownName } from "@/agent/own-name";
import { unknownNode } from "@/agent/pacemaker/cib-changes";
import { rememberedNodes } from "@/agent/pacemaker/crm-node";
import { readCrmMon } from "@/agent/pacemaker/live";
import { confirmFenced } from "@/agent/pacemaker/stonith-admin";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { problemError } from "@/protocol/phrase";
import { waitsForAll } from "@/protocol/waits-for-all";

/** Refused unless the node's state is unknown or the cluster waits for it: a false confirmation could start services twice. */
export const confirmOff: Executor<"node.confirm-off"> = async ({ node, seconds }, context) => {
  await waitUntil(context, seconds, isPacemakerReady, () =>
    problemError({ code: "confirm-off.not-ready", params: { node: ownName.now, seconds } }),
  );
  const seen = (await readCrmMon()).nodes.find(({ name }) => name === node);
  if (!seen) throw unknownNode(node);
  if (node === ownName.now || (seen.online && !seen.unclean))
    throw problemError({ code: "confirm-off.is-up", params: { node } });
  const quorum = await readQuorum();
  const waits = isWaiting(quorum);
  if (!seen.unclean && !waits) throw problemError({ code: "confirm-off.not-awaited", params: { node } });
  context.step("task.node.confirm-off.confirm", { node });
  await confirmFenced(node, seconds);
  if (!waits) return {};
  context.step("task.node.confirm-off.go-on", { node });
  // Corosync then expects only the present nodes, until another one joins. Not by `quorum.cancel_wait_for_all`: Corosync
  // 3.1.7 crashes at it.
  await runCommand("corosync-quorumtool", ["-e", String(quorum.totalVotes)]);
  return waitUntil(
    context,
    seconds,
    async () => (await askQuorum())?.quorate === true && {},
    () => problemError({ code: "confirm-off.still-waits", params: { node, seconds } }),
  );
};

/** The confirmation is offered as soon as Corosync runs. The fencer takes it, and tells the controller. */
const isPacemakerReady = (): Promise<boolean> =>
  Promise.all([runCommand("stonith_admin", ["--list-registered"]), rememberedNodes()]).then(
    () => true,
    () => false,
  );

const isWaiting = ({ quorate, totalVotes: votes, needed }: Quorum) => waitsForAll({ quorate, votes, needed });
