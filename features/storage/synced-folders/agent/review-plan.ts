import { z } from "zod";
import { askPeer, askSelf, OLDER_PEER } from "@/features/storage/synced-folders/agent/node-requests";
import { type Questions, readAnswer } from "@/features/storage/synced-folders/agent/questions";
import type { Route } from "@/features/storage/synced-folders/agent/unison";
import {
  type Change,
  effectOn,
  isLarge,
  isRefill,
  otherSide,
  type Side,
} from "@/features/storage/synced-folders/model/plan";
import {
  type Loss,
  lossSchema,
  type Question,
  SAFETY_DEFAULTS,
} from "@/features/storage/synced-folders/protocol-safety";

const SIDES = ["self", "peer"] as const;
const askOf = { self: askSelf, peer: askPeer };

export type Review =
  /** `losing`: the changes that delete or replace files, and leave no conflict copy. */
  | { do: "proceed"; losing: Change[]; isApproved: boolean }
  | { do: "ask"; question: Question }
  /** These paths are first copied to `target`, whatever happened to them there. */
  | { do: "copy"; target: Side; paths: string[] };

const pathsOf = (changes: Change[]) => changes.map(({ path }) => path);

/** `isStrict`: this node's files may be of any age, so the peer loses none unasked. */
export async function reviewPlan(
  route: Route,
  plan: Change[],
  questions: Questions,
  isStrict: boolean,
): Promise<Review> {
  const losing: Change[] = [];
  let isApproved = false;
  for (const side of SIDES) {
    const changes = plan.filter((each) => effectOn(side, each));
    if (changes.length === 0) continue;
    const isExact = isStrict && side === "peer";
    const { loss, paths } = await measure(route, side, changes, isExact);
    const lost = new Set(paths);
    for (const each of changes) if (lost.has(each.path) && !each.isForced) losing.push(each);
    const hasNewFiles = changes.some((each) => effectOn(side, each) === "created");
    // The empty path: the folder itself is gone.
    const mustAsk = lost.has("") || (isExact && paths.length > 0) || questions.stillStands(side, loss);
    if (!mustAsk && !isLarge(loss, route.settings.askPercent, hasNewFiles)) continue;
    const question = questions.about(side, loss);
    const answer = await readAnswer(route.id, question.id);
    if (!answer) return { do: "ask", question };
    isApproved = true;
    // A folder that was made again has also lost its owner and rights.
    if (answer === "undo") return { do: "copy", target: otherSide(side), paths: ["", ...paths] };
  }
  const missing = pathsOf(plan.filter(isRefill));
  const isDamaged =
    missing.length > 0 && isLarge(await measureOwn(route, missing, false), SAFETY_DEFAULTS.askPercent, false);
  return isDamaged
    ? { do: "copy", target: "peer", paths: ["", ...missing] }
    : { do: "proceed", losing, isApproved };
}

/** `displaced`: the created paths at which the node has files. */
const measuredSchema = z.object({ loss: lossSchema, displaced: z.array(z.string()) });

async function measure(
  route: Route,
  side: Side,
  changes: Change[],
  isExact: boolean,
): Promise<{ loss: Loss; paths: string[] }> {
  const having = (effect: string) => pathsOf(changes.filter((each) => effectOn(side, each) === effect));
  const [deleted, replaced, created] = [having("deleted"), having("replaced"), having("created")];
  const answer = await askOf[side](route, "measure", { deleted, replaced, created, isExact });
  if (answer !== OLDER_PEER) {
    const { loss, displaced } = measuredSchema.parse(answer);
    return { loss, paths: [...deleted, ...replaced, ...displaced] };
  }
  // An estimate from this node's files, in which a deleted directory counts as one file.
  const own = await measureOwn(route, created, true);
  const total = own.total - own.deleted + deleted.length;
  return {
    loss: { deleted: deleted.length, replaced: replaced.length, bytes: 0, total },
    paths: [...deleted, ...replaced],
  };
}

const measureOwn = async (route: Route, deleted: string[], isExact: boolean): Promise<Loss> =>
  measuredSchema.parse(await askSelf(route, "measure", { deleted, replaced: [], created: [], isExact })).loss;

/** Each node copies the files that these changes will delete or replace; the `required` ones also beyond its limit. */
export async function keepFiles(
  route: Route,
  changes: Change[],
  required: Change[],
  isApproved = false,
): Promise<void> {
  for (const side of SIDES) {
    const here = (all: Change[]) => pathsOf(all.filter(({ target }) => target === side));
    const paths = here(changes);
    if (paths.length > 0) await askOf[side](route, "keep", { paths, required: here(required), isApproved });
  }
}
