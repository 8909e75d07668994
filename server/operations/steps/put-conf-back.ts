import { type CorosyncMembers, readMembers } from "@/compiler/adopt/corosync-members";
import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { heartbeatLinks } from "@/compiler/corosync-conf/links";
import { readSections } from "@/compiler/corosync-conf/sections";
import { timingStages } from "@/compiler/corosync-conf/timing-stages";
import { readTiming, timingOf, withTiming } from "@/compiler/corosync-conf/timing-values";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { connect } from "@/server/operations/steps/attach-witness";
import { forgetNode } from "@/server/operations/steps/forget-node";
import {
  distributeConf,
  readSpeakers,
  requireTogether,
  type Speaker,
  waitTaken,
  waitTiming,
} from "@/server/operations/steps/link-steps";
import { missedEvictions } from "@/server/operations/steps/missed-evictions";

/**
 * corosync.conf as it was decided, on every connected node that has another one, and reread by all. Nodes that are not
 * connected keep theirs: it is told as drift when they are back.
 * @param withVote the nodes that have the witness's vote now
 * @throws ProblemError `conf.addresses-in-use` | what changing links throws
 */
export async function putConfBack(
  run: OperationRun,
  definition: Definition,
  on: Participant,
  withVote: Participant[] = [],
): Promise<void> {
  const { corosyncConf } = compile(definition, "masked");
  const nodes = definition.nodes
    .map(({ name, serverId }) => ({ name, serverId }))
    .filter((node) => run.isConnected(node));
  const found = await Promise.all(nodes.map((node) => run.task(node, "cluster.read-configuration", {})));
  const confs = found.map((each) => each.corosyncConf);
  if (confs.every((each) => isSame(each, corosyncConf))) return;
  const speakers = await readSpeakers(run, nodes, definition);
  const links = heartbeatLinks(definition).map(({ number }) => number);
  // A node that was off when another was added is no member, so it has no connection to lose.
  const strangers = speakers.filter((one) => speakers.some((other) => !knows(one, other)));
  const members = speakers.filter((each) => !strangers.includes(each));
  requireTogether(members, standing(speakers, links, readMembers(corosyncConf, definition.nodes).nodes));
  const decided = timingOf(definition);
  const longest = longestOf(confs) ?? decided;
  for (const stage of timingStages(longest, decided, definition.nodes.length)) {
    await distributeConf(run, nodes, withTiming(definition, stage), engineNameOf(definition), on);
    for (const { node } of strangers)
      await run.step(phrase("step.reload-links"), { node: node.name }, () =>
        run.task(node, "cluster.reload-corosync", {}),
      );
    await waitTaken(run, speakers, links);
    if (stage !== decided) await waitTiming(run, speakers, stage, definition);
  }
  for (const node of missedEvictions(definition, confs, speakers)) await forgetNode(run, nodes, node);
  if (!definition.witness) return;
  // Connecting restarts the client. That interrupts the vote, on which a node's quorum may depend.
  const keepsVote = ({ name }: Participant, index: number) =>
    withVote.some((node) => node.name === name) &&
    isSame(confs[index] ?? "", corosyncConf, /^(quorum|nodelist)\./);
  await settleAll(
    nodes
      .filter((node, index) => !keepsVote(node, index))
      .map((node) =>
        run.step(phrase("step.witness-connect", { node: node.name }), { node: node.name }, () =>
          connect(run, node),
        ),
      ),
  );
}

const knows = (one: Speaker, other: Speaker): boolean =>
  one === other || one.links.some(({ peers }) => peers.some(({ nodeId }) => nodeId === other.nodeId));

/** The longest timing of the files that can be read: from a token that was made longer by hand it is steps back too. */
const longestOf = (found: string[]) =>
  found
    .flatMap((conf) => {
      try {
        return [readTiming(readSections(conf))];
      } catch {
        return [];
      }
    })
    .sort((a, b) => b.tokenMs - a.tokenMs)
    .at(0);

/** Compares the matching fields. A file that cannot be read is not the same. */
function isSame(found: string, ours: string, fields = /^/): boolean {
  try {
    return !confChanges("", ours, found).some(({ field }) => fields.test(field ?? ""));
  } catch {
    return false;
  }
}

/** Of our links, those that Corosync has now at the addresses decided here. */
function standing(speakers: Speaker[], links: number[], nodes: CorosyncMembers["nodes"]): number[] {
  return links.filter((link) => {
    const had = speakers.flatMap(({ node, nodeId, links: live }) => {
      const address = live.find((each) => each.link === link)?.localAddress;
      const decided = nodes.find((each) => each.nodeId === nodeId)?.rings[link];
      if (address !== undefined && address !== decided) throw addressesInUse(node.name, link, address);
      return address === undefined ? [] : [address];
    });
    return had.length === speakers.length;
  });
}

/** Corosync would refuse: "To reconfigure an interface it must be deleted and recreated". */
const addressesInUse = (node: string, link: number, address: string) =>
  problemError({ code: "conf.addresses-in-use", params: { node, link, address } });
