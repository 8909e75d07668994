import { numberOf, wasActive } from "@/features/remote-site/model/site-copies";
import { Site } from "@/features/remote-site/server/site";
import { writeTerms } from "@/features/remote-site/server/terms";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import type { Executor } from "@/server/operations/engine/operation-kind";
import { Rollback } from "@/server/operations/engine/rollback";

/** An interrupted switch is completed by repeating it. */
export const switchSites: Executor<"remote-site.switch"> = async (run, request, parts) => {
  const site = await Site.find(run, parts, request);
  await site.owner();
  let keepsCopies = false;
  if (site.link.role === "active") await keepActive(site, await site.requirePeer(), request.force);
  else if (request.force) keepsCopies = (await takeOver(site)) === "own-files";
  else await switchTo(site, await site.requirePeer());
  // They are older than the disk from now on.
  await site.turnServices("online").finally(() => keepsCopies || site.deleteCopies());
  // The way back. The switch is done, and a warning appears if no copy arrives.
  const peer = await site.peer({ waits: !request.force });
  if (peer?.link.role === "standby") await peer.admit(site).catch(() => null);
};

/** Never applies older files over newer ones, whatever roles the definitions name (L7). */
async function switchTo(to: Site, from: Site): Promise<void> {
  for (const site of [to, from]) await site.requireAgentsAlike();
  const [own, other] = [numberOf(await to.readTerm()), numberOf(await from.readTerm())];
  if (from.link.role === "active") {
    if (own > other)
      throw problemError({ code: "site.has-newer", params: { site: to.name, other: from.name } });
    return handOver(from, to);
  }
  if (own === other) throw problemError({ code: "site.newest-unknown" });
  if (own > other) return activate(to, from);
  await activate(from, to);
  return handOver(from, to);
}

/** Loses nothing. If it fails, the old site serves again. */
async function handOver(from: Site, to: Site): Promise<void> {
  const term = numberOf(await from.readTerm());
  // Most of the data goes ahead while the services still run.
  await sendAndApply(from, to, term);
  // A takeover may have kept some. Any copy at a standby must be later than its files.
  await from.deleteCopies();
  const rollback = new Rollback();
  try {
    rollback.add(() => from.turnServices("online"));
    await from.turnServices("offline");
    await from.send();
    await to.applyCopy(term);
    // In this order, so that after an interruption the higher term is always that of complete files.
    rollback.add(() => from.setRole("active"));
    await from.setRole("standby");
    rollback.add(() => writeTerms(from, to));
    rollback.add(() => to.setRole("standby"));
    await activate(to, from);
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}

async function sendAndApply(from: Site, to: Site, term: number): Promise<void> {
  // Either site may have been unreachable when the other's nodes changed.
  await to.learnNodesOf(from);
  await from.learnNodesOf(to);
  await to.admit(from);
  await from.send();
  await to.turnServices("offline");
  await to.setFilesAside();
  await to.applyCopy(term);
}

async function activate(site: Site, other: Site): Promise<void> {
  await writeTerms(site, other);
  await site.setRole("active");
}

type Source = "own-files" | "last-copy";

/** The choice of a standby's data. Refused while an active site still has its disk, as nothing need be lost then. */
async function takeOver(site: Site): Promise<Source> {
  const peer = await site.peer();
  const files = await site.readTerm();
  if (peer && (await peer.owner().catch(() => null))) {
    const isOlder = numberOf(await peer.readTerm()) < numberOf(files);
    if (peer.link.role === "active" && !isOlder)
      throw problemError({ code: "site.peer-works", params: { site: peer.name } });
    // The request may have passed as a takeover from a lost site.
    site.requireApprovalOfPeer();
    // No site is active, or the wrong one. A copy that this site has received may be older than its files.
    await demote(peer);
    await activate(site, peer);
    return "own-files";
  }
  let source: Source = "own-files";
  if (files?.role !== "active") {
    await site.turnServices("offline");
    await site.setFilesAside({ isUrgent: true });
    try {
      await site.applyCopy(null);
      source = "last-copy";
    } catch (thrown) {
      if (toProblem(thrown).code !== "site.no-copy" || !wasActive(files)) throw thrown;
    }
  }
  await site.writeTerm({ term: numberOf(files) + 2, role: "active" });
  await site.setRole("active");
  return source;
}

/** A lost site has come back as active, or its files are newer than its role says. */
async function keepActive(site: Site, other: Site, force: boolean): Promise<void> {
  const isSettled = other.link.role === "standby" && !(await other.owner().catch(() => null));
  if (isSettled) return;
  const theirs = await other.readTerm();
  // A planned switch is the same request, and its sender may not know that this site has returned as active (L7).
  if (!force && numberOf(theirs) > numberOf(await site.readTerm()))
    throw problemError({ code: "site.served-later", params: { site: site.name, other: other.name } });
  if (other.link.role === "active" || theirs?.role === "active") await demote(other);
  // Setting the role again makes a copy due: the other site may have none.
  await activate(site, other);
}

/** The snapshot keeps what the site wrote after its last copy. If that fails, the site serves as before. */
async function demote(site: Site): Promise<void> {
  await site.requireAgentsAlike();
  const rollback = new Rollback();
  try {
    rollback.add(() => site.restoreServices());
    await site.turnServices("offline");
    await site.takeSnapshot();
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
  const files = await site.readTerm();
  // They are from before it was active, and a takeover would apply them.
  if ((files ?? site.link).role === "active") await site.deleteCopies();
  // Before the role: a standby whose disk says that it is active would take over without its last copy.
  if (files) await site.writeTerm({ ...files, role: "standby" });
  await site.setRole("standby");
}

export const rehearse: Executor<"remote-site.rehearse"> = async (run, request, parts) => {
  const site = await Site.find(run, parts, request);
  const peer = await site.requirePeer();
  if (site.link.role !== "standby" || peer.link.role !== "active")
    throw problemError({ code: "site.not-standby", params: { site: site.name } });
  const term = numberOf(await peer.readTerm());
  if (numberOf(await site.readTerm()) > term)
    throw problemError({ code: "site.has-newer", params: { site: site.name, other: peer.name } });
  await sendAndApply(peer, site, term);
  await site.turnServices("online").finally(() => site.turnServices("offline"));
};
