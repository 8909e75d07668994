import { dataName } from "@/compiler/applications/data-name";
import { isMadeHere, secretsDiffer } from "@/features/storage/replicated-disks/model/upkeep-offers";
import {
  type Protection,
  type ReplicatedDisk,
  undecidedStates,
} from "@/features/storage/replicated-disks/protocol";
import { type DataCopy, isSurelyNewest, newestCopyOf } from "@/protocol/application";
import type { AttentionRemedy } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { nodeRemedies } from "@/server/attention/node-remedies";
import type { FindTrouble, Situation, Trouble } from "@/server/attention/situation";

/** Replicated disks whose newest data is on one node alone, or on none that answers. */
export const diskNotProtected: FindTrouble = (situation) =>
  situation.cluster.replicatedDisks.flatMap((disk): Trouble[] => {
    const told = awaitedNode(disk, situation) ?? protectionOf(disk, situation);
    const about = { kind: "resource", name: disk.name } as const;
    return told ? [{ kind: "disk-not-protected", about, since: disk.unprotectedSince ?? null, ...told }] : [];
  });

type Told = Pick<Trouble, "level" | "phrase" | "causes" | "remedies" | "lacks" | "isDisconnected">;

/** No node can use the disk until another one returns. */
function awaitedNode(disk: ReplicatedDisk, situation: Situation): Told | null {
  if (disk.state !== "old-only" && disk.state !== "copying") return null;
  if (disk.copies.some(({ usable, inUse }) => usable || inUse)) return null;
  const { applications, nodes, resources } = situation.cluster;
  if (resources[disk.name]?.promotedOn?.length) return null;
  for (const { name: group, dataSets } of Object.values(applications)) {
    const dataSet = dataSets.find(
      ({ kind, resource }) => kind === "replicated-disk" && resource === disk.name,
    );
    if (!dataSet) continue;
    const newest = newestCopyOf(dataSet);
    const awaited = (newest ? [newest] : dataSet.copies.filter(({ standing }) => standing !== "absent"))
      .map(({ place }) => place)
      .filter((place) => !disk.copies.some(({ node }) => node === place));
    if (awaited.length === 0) return null;
    const params = { group, node: awaited.join(", ") };
    const isChoosable = disk.state === "old-only";
    return {
      level: "down",
      phrase: phrase(
        newest && isSurelyNewest(newest, dataSet) ? "attention.disk-waits" : "attention.disk-waits-perhaps",
        params,
      ),
      causes: isChoosable ? [phrase("attention.disk-start-newest")] : [],
      lacks: awaited,
      remedies: [
        ...awaited.flatMap((node) => (nodes[node] ? nodeRemedies(nodes[node], situation) : [])),
        ...(isChoosable ? [{ do: "choose-data", resource: disk.name } as const] : []),
      ],
    };
  }
  return null;
}

function protectionOf(disk: ReplicatedDisk, situation: Situation): Told | null {
  const name = dataName(situation.definition, disk.name);
  const said =
    withSilentUser(disk, name, situation) ??
    withLostWriter(disk, name, situation) ??
    sentences[disk.state]?.({ ...disk, name });
  const [what, ...causes] = [
    ...(said ?? []),
    ...(disk.lacking ?? []).map((node) => phrase("reason.node-lacks-data", { node, disk: name })),
    ...(secretsDiffer(disk) ? [phrase("attention.disk-secrets-differ", { disk: name })] : []),
  ];
  if (!what) return null;
  const isStopped =
    disk.state === "suspended" || (undecidedStates.includes(disk.state) && disk.node === null);
  const remedies = remediesOf(disk);
  const needsDisk = !["disk-failed", "suspended"].includes(disk.state) && remedies[0]?.do === "replace-disk";
  return {
    level: isStopped ? "down" : "at-risk",
    phrase: what,
    causes: needsDisk
      ? [phrase("attention.disk-needs-disk", { nodes: disk.needDisk?.join(", ") ?? "" })]
      : causes,
    remedies,
    ...(disk.state === "alone" &&
      remedies.length === 0 && { lacks: missingNodes(disk, situation), isDisconnected: true }),
  };
}

/** The node that uses the disk is silent. It has either crashed or gone on writing alone. */
function withSilentUser(disk: ReplicatedDisk, name: string, situation: Situation): Phrase[] | null {
  const { state, node: user, copies } = disk;
  if (state !== "alone" || !user || copies.some(({ node }) => node === user)) return null;
  const unsure = otherCopies(disk, situation).find(
    ({ standing, isPresent }) => isPresent && standing === "unknown",
  );
  return unsure ? [phrase("attention.disk-lost-user", { disk: name, node: unsure.place, user })] : null;
}

/** An asynchronous disk's user is gone, and its standby has not taken over yet. */
function withLostWriter(disk: ReplicatedDisk, name: string, situation: Situation): Phrase[] | null {
  if (disk.state !== "alone" || !disk.node) return null;
  const copies = copiesOf(disk, situation);
  const newest = copies.find(({ standing }) => standing === "newest");
  const own = copies.find(({ place }) => place === disk.node);
  if (newest && own?.evidence?.code === "evidence.disk-left-behind")
    return [phrase("attention.disk-old-takeover", { disk: name, node: disk.node, user: newest.place })];
  const lost = otherCopies(disk, situation).find(
    ({ evidence }) => evidence?.code === "evidence.disk-used-last",
  );
  return lost
    ? [phrase("attention.disk-last-writes", { disk: name, node: disk.node, user: lost.place })]
    : null;
}

/** A lost node counts as the disk's user until it is fenced. Meanwhile that node is missing, not its standby. */
function missingNodes(disk: ReplicatedDisk, situation: Situation): string[] {
  if (disk.node && situation.cluster.nodes[disk.node]?.state === "fencing") return [disk.node];
  return otherCopies(disk, situation).map(({ place }) => place);
}

/** The copies of the disk, besides the newest. */
const otherCopies = (disk: ReplicatedDisk, situation: Situation): DataCopy[] =>
  copiesOf(disk, situation).filter(({ place, standing }) => place !== disk.node && standing !== "absent");

const copiesOf = ({ name }: ReplicatedDisk, { cluster }: Situation): DataCopy[] =>
  Object.values(cluster.applications)
    .flatMap(({ dataSets }) => dataSets)
    .filter(({ kind, resource }) => kind === "replicated-disk" && resource === name)
    .flatMap(({ copies }) => copies);

function remediesOf(disk: ReplicatedDisk): AttentionRemedy[] {
  const { state, name: resource, needDisk } = disk;
  if (undecidedStates.includes(state)) return [{ do: "choose-data", resource }];
  if (!isMadeHere(disk)) return [];
  if (state === "differs") return [{ do: "repair-copies", resource }];
  return needDisk ? [{ do: "replace-disk", resource }] : [];
}

/** What it means, then what to do about it where DRBD does not do it by itself. */
const sentences: Partial<Record<Protection, (disk: ReplicatedDisk) => [Phrase, ...Phrase[]]>> = {
  copying: ({ name: disk, node, behindKib }) => [
    phrase("attention.disk-copying", {
      disk,
      node: node ?? "?",
      megabytes: Math.ceil((behindKib ?? 0) / 1024),
    }),
  ],
  alone: ({ name: disk, node }) => [phrase("attention.disk-alone", { disk, node: node ?? "?" })],
  apart: ({ name: disk, node, drbd, apartOn }) => [
    phrase("attention.disk-alone", { disk, node: node ?? "?" }),
    phrase("attention.disk-connect", { resource: drbd, nodes: apartOn?.join(", ") ?? "?" }),
  ],
  "both-changed": ({ name: disk, node, copies }) => [
    phrase("attention.disk-both-changed", { disk }),
    node === null
      ? phrase("attention.disk-none-used")
      : copies.some((copy) => copy.usable && !copy.inUse)
        ? phrase("attention.disk-old-served")
        : phrase("attention.disk-no-failover", { node }),
  ],
  "old-only": ({ name: disk, copies }) => [
    phrase("attention.disk-old-only", { disk, nodes: copies.map(({ node }) => node).join(", ") }),
    phrase("attention.disk-start-newest"),
  ],
  "disk-failed": ({ name: disk }) => [phrase("attention.disk-failed", { disk })],
  suspended: ({ name: disk, drbd, node, suspendedBy = [] }) => [
    phrase("reason.disk-suspended", { disk }),
    ...(["user", "no-data", "fencing", "quorum"] as const)
      .filter((cause) => suspendedBy.includes(cause))
      .map((cause) => phrase(`attention.disk-suspended-${cause}`, { drbd, node: node ?? "?" })),
  ],
  differs: ({ name: disk }) => [phrase("attention.disk-differs", { disk })],
  incomplete: ({ name: disk }) => [phrase("attention.disk-incomplete", { disk })],
};
