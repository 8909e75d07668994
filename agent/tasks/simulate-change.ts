import { keepsQuorum, readQuorum } from "@/agent/corosync/quorum-tool";
import { readCib } from "@/agent/pacemaker/cib";
import { withChange } from "@/agent/pacemaker/cib-changes";
import { verifyCib } from "@/agent/pacemaker/crm-verify";
import { readCrmMon, readParsedCib } from "@/agent/pacemaker/live";
import { replaceSections } from "@/agent/pacemaker/replace-sections";
import { injected, simulate } from "@/agent/pacemaker/simulation";
import { parseXml } from "@/agent/pacemaker/xml";
import type { Executor } from "@/agent/tasks/task-context";

export const simulateChange: Executor<"simulate"> = async ({ change }) => {
  const cib = await readParsedCib();
  if (change.type !== "failures" || change.nodes.length === 0)
    return simulate(withChange(cib, change), injected(change));
  // The simulator loses nodes, but not their votes: whether the rest may act is Corosync's to say.
  const { nodes } = await readCrmMon();
  const lost = nodes.filter(({ name, online }) => online && change.nodes.includes(name)).length;
  const quorate = keepsQuorum(await readQuorum(), lost);
  const simulation = await simulate(cib, [...injected(change), "--quorum", String(quorate)]);
  return { ...simulation, quorate };
};

/** Checked first: the simulator works around mistakes for which the cluster would refuse the whole. */
export const simulateConfiguration: Executor<"simulate.configuration"> = async ({ configuration }) => {
  const live = await readCib();
  const wanted = replaceSections(live, configuration);
  await verifyCib(wanted, live);
  return simulate(parseXml(wanted));
};
