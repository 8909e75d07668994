import { claimsOf } from "@/compiler/applications/applications";
import { type Claim, isSameClaim } from "@/compiler/applications/claim";
import { groupsOf, resourceIds } from "@/compiler/editing/cluster-objects";
import { PAUSE_PREFIX } from "@/compiler/editing/make-constraints";
import { applicationNameOf } from "@/compiler/safety/broken-applications";
import { bans } from "@/compiler/why/bans";
import { type DataCopy, type DataSet, dataCopy, isUpToDate } from "@/protocol/application";
import type { Location } from "@/protocol/cib-model/constraints";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Data sets whose last current copy a change removes or bars, as far as `dataSets` tell. Unknown is not current (L3). */
export function lostCopies(
  before: Definition,
  after: Definition,
  dataSets: readonly DataSet[],
  abandonData: boolean,
): Phrase[] {
  return claimsOf(before).flatMap((claim) => {
    const now = successorOf(claim, after);
    if (claim.data === undefined) return [];
    const application = applicationNameOf(before, claim);
    if (!now) return staleStart({ before, after, claim }, dataSets, abandonData, application);
    return copiesOf(before, claim, dataSets).flatMap(
      (copies) =>
        lastCopyLost(
          { before, after, claim, now },
          copies.filter((copy) => copy.isPresent || copy.isNeeded || !abandonData),
          application,
        ) ??
        renamedTooEarly(claim, now, copies, application) ??
        [],
    );
  });
}

/** Only its claim keeps a group that waits, or is offline, from starting on the old files of another node. */
function staleStart(
  { before, after, claim }: { before: Definition; after: Definition; claim: Claim },
  dataSets: readonly DataSet[],
  abandonData: boolean,
  application: string,
): Phrase[] {
  const stays = resourceIds(after);
  const group = groupsOf(before).find(
    ({ name, resources }) =>
      claim.groups.includes(name) && resources.some((each) => stays.includes(each.name)),
  );
  if (!claim.startsEmpty || !group) return [];
  const dataSet = dataSets.find((each) => each.kind === claim.kind && each.resource === claim.data);
  const copies = copiesOf(before, claim, dataSets).flat();
  const isServed = group.online && dataSet?.isServed;
  if (!dataSet?.needsChoice && (isServed || copies.every(isUpToDate))) return [];
  const current = copies.filter(isUpToDate);
  const here = current.find(({ isPresent }) => isPresent);
  if (here) return [phrase("safety.stale-start", { node: here.place, application })];
  if (current[0])
    return abandonData ? [] : [phrase("safety.stale-start-away", { node: current[0].place, application })];
  const unknown = copies.filter(({ standing }) => standing === "unknown");
  // Without evidence, a node has reported that the data never served: no node is barred, so the change frees none.
  const late = unknown.find(({ isPresent, evidence }) => isPresent && evidence !== null);
  if (late) return [phrase("safety.copy-not-reported", { node: late.place, application })];
  const silent = unknown.find(({ isPresent }) => !isPresent);
  return silent && !abandonData ? [phrase("safety.copies-away", { node: silent.place, application })] : [];
}

/** An adopted clone has no id but its resource's name. */
const successorOf = (claim: Claim, after: Definition): Claim | undefined =>
  claimsOf(after).find((each) => isSameClaim(each, claim)) ??
  claimsOf(after).find(
    ({ kind, notedUnder }) =>
      kind === "promotable" &&
      claim.kind === kind &&
      notedUnder?.some((name) => claim.notedUnder?.includes(name)),
  );

function copiesOf({ nodes }: Definition, { kind, data }: Claim, dataSets: readonly DataSet[]): DataCopy[][] {
  const own = dataSets.filter((each) => each.kind === kind && each.resource === data);
  if (own.length > 0) return own.filter(({ places }) => places === "nodes").map(({ copies }) => copies);
  return [nodes.map(({ name }) => dataCopy({ place: name, standing: "unknown", isPresent: true }))];
}

function lastCopyLost(
  { before, after, claim, now }: { before: Definition; after: Definition; claim: Claim; now: Claim },
  copies: readonly DataCopy[],
  application: string,
): Phrase | null {
  // A node with another server has an empty disk.
  const leaves = (node: string) => {
    const serverId = before.nodes.find(({ name }) => name === node)?.serverId;
    return !after.nodes.some((each) => each.serverId === serverId);
  };
  const [could, can] = [ownersOf(before, claim), ownersOf(after, now)];
  const isLost = ({ place }: DataCopy) => leaves(place) || (could.includes(place) && !can.includes(place));
  const needed = copies.find(({ place, isNeeded }) => isNeeded && leaves(place));
  if (needed) return phrase("safety.copy-needed", { node: needed.place, application });
  const source = copies.find(({ place, isRollbackSource }) => isRollbackSource && leaves(place));
  if (source) {
    const code = source.isPresent ? "safety.rollback-source" : "safety.rollback-source-away";
    return phrase(code, { node: source.place, application });
  }
  const current = copies.filter(isUpToDate);
  const usable = current.filter(({ place }) => could.includes(place) || can.includes(place));
  const counted = usable.length > 0 ? usable : current;
  if (counted.some((copy) => !isLost(copy))) return null;
  const [last] = counted;
  if (last) {
    const code = leaves(last.place) ? "safety.last-copy-leaves" : "safety.last-copy-barred";
    return phrase(last.isPresent ? code : "safety.last-copy-away", { node: last.place, application });
  }
  // Where nothing else keeps the group from old files, a ban is as harmful as an eviction.
  const isAtRisk = (copy: DataCopy) =>
    claim.startsEmpty && copy.evidence ? isLost(copy) : leaves(copy.place);
  const unknown = copies.find((copy) => copy.standing === "unknown" && isAtRisk(copy));
  return unknown
    ? phrase(unknown.isPresent ? "safety.copies-unknown" : "safety.copies-away", {
        node: unknown.place,
        application,
      })
    : null;
}

/** Nodes on which the main group and the group with the data may both run, and be promoted. */
function ownersOf(definition: Definition, { groups: [main], data }: Claim): string[] {
  const ids = groupsOf(definition)
    .filter(({ name, resources }) => name === main || resources.some((each) => each.name === data))
    .flatMap(({ name, resources }) => [name, ...resources.map((each) => each.name)]);
  const locations = (definition.configuration.constraints ?? []).filter(
    (each): each is Location =>
      each.element === "rsc_location" &&
      ids.includes(each.resource ?? "") &&
      !each.id.startsWith(PAUSE_PREFIX),
  );
  return definition.nodes
    .map(({ name }) => name)
    .filter((name) => !locations.some((each) => bans(each, name, definition)));
}

function renamedTooEarly(
  claim: Claim,
  now: Claim,
  copies: readonly DataCopy[],
  application: string,
): Phrase | null {
  if ((claim.notedUnder ?? []).every((name) => now.notedUnder?.includes(name))) return null;
  const other = copies.find((copy) => !isUpToDate(copy) && (copy.standing !== "absent" || claim.startsEmpty));
  return other ? phrase("safety.rename-unprotected", { node: other.place, application }) : null;
}
