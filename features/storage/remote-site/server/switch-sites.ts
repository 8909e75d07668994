import { numberOf, wasActive } from "@/features/storage/remote-site/model/site-copies";
import { Site } from "@/features/storage/remote-site/server/site";
import { writeTerms } from "@/features/storage/remote-site/server/terms";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import type { Executor } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";

type Run = Pick<OperationRun, "once">;

/** A switch that failed is completed by repeating it. One that is resumed keeps its decisions: it has changed their grounds itself. */
export const switchSites: Executor<"remote-site.switch"> = async (run, request, parts) => {
  const site = await Site.find(run, parts, request);
  let isResumed = true;
  const role = await run.once("role", async () => {
    isResumed = false;
    await site.owner();
    return site.link.role;
  });
  await site.awaitDisk();
  const keepsCopies = await run.once("switch", async () => {
    if (isResumed && !request.force && !(await site.peer()))
      throw problemError({ code: "site.switch-interrupted" });
    if (role === "active") {
      const peer = await (request.force ? site.peer() : site.requirePeer());
      if (peer) await keepActive(run, site, peer, request.force);
      // Above that of the takeover, so that the other site is the one that stops if it returns.
      else if (site.peerRole === "active")
        await site.writeTerm({ term: numberOf(await site.readTerm()) + 3, role: "active" });
      // The person vouches that the other site has not taken over.
      if (request.force) await site.grantTicket();
    } else if (request.force) return (await takeOver(run, site)) === "own-files";
    else await switchTo(run, site, await site.requirePeer());
    return false;
  });
  // They are older than the disk from now on.
  await site.turnServices("online").finally(() => keepsCopies || site.deleteCopies());
  // The way back. The switch is done, and a warning appears if no copy arrives.
  const peer = await site.peer({ waits: !request.force });
  if (peer?.link.role === "standby") await peer.admit(site).catch(() => null);
};

async function switchTo(run: Run, to: Site, from: Site): Promise<void> {
  if (await run.once("direction", () => needsFilesOf(from, to))) await handOver(run, from, to);
}

/** Never applies older files over newer ones, whatever roles the definitions name (L7). If no site is active, the newer one becomes so. */
async function needsFilesOf(from: Site, to: Site): Promise<boolean> {
  const [own, other] = [numberOf(await to.readTerm()), numberOf(await from.readTerm())];
  if (from.link.role === "active") {
    if (own > other)
      throw problemError({ code: "site.has-newer", params: { site: to.name, other: from.name } });
    return true;
  }
  if (own === other) throw problemError({ code: "site.newest-unknown" });
  await (own > other ? activate(to, from) : activate(from, to));
  return own < other;
}

/** Loses nothing. If it fails, the old site serves again. */
async function handOver(run: Run, from: Site, to: Site): Promise<void> {
  const term = numberOf(await run.once("term", () => from.readTerm()));
  // Most of the data goes ahead while the services still run.
  await sendAndApply(run, from, to, { term, links: true });
  // A takeover may have kept some. Any copy at a standby must be later than its files.
  await run.once("old copies", () => from.deleteCopies());
  const rollback = new Rollback();
  try {
    rollback.add(() => from.turnServices("online"));
    if ((await from.readRole()) === "active") await sendLastChanges(run, from, to, term);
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

/** The services may have run while the console was down. So a resumed switch lets its round end, and then makes another. */
async function sendLastChanges(run: Run, from: Site, to: Site, term: number): Promise<void> {
  for (let round = 1, isCurrent = false; !isCurrent; round++) {
    const key = `round ${round}`;
    await run.once(`stop for ${key}`, async () => {
      await from.turnServices("offline");
      isCurrent = true;
    });
    await run.once(key, async () => {
      await from.send(key);
      await to.applyCopy(term, { key, links: true });
    });
  }
}

async function sendAndApply(
  run: Run,
  from: Site,
  to: Site,
  { term, links }: { term: number; links: boolean },
): Promise<void> {
  await run.once("admit", async () => {
    // Either site may have been unreachable when the other's nodes changed.
    await to.learnNodesOf(from);
    await from.learnNodesOf(to);
    await to.admit(from);
  });
  await run.once("send", () => from.send("first"));
  await run.once("set aside", async () => {
    await to.turnServices("offline");
    await to.setFilesAside();
  });
  await run.once("apply", () => to.applyCopy(term, { key: "first", links }));
}

async function activate(site: Site, other: Site): Promise<void> {
  await writeTerms(site, other);
  await site.setRole("active");
}

type Source = "own-files" | "last-copy";

/** The choice of a standby's data. Refused while an active site still has its disk, as nothing need be lost then. */
async function takeOver(run: Run, site: Site): Promise<Source> {
  const { files, hasPeer } = await run.once("takeover", async () => {
    const peer = await site.peer();
    const files = await site.readTerm();
    if (!peer || !(await peer.owner().catch(() => null))) return { files, hasPeer: false };
    const isOlder = numberOf(await peer.readTerm()) < numberOf(files);
    if (peer.link.role === "active" && !isOlder)
      throw problemError({ code: "site.peer-works", params: { site: peer.name } });
    // The request may have passed as a takeover from a lost site.
    site.requireApprovalOfPeer();
    if (await site.isHalfApplied()) throw problemError({ code: "site.half-applied" });
    return { files, hasPeer: true };
  });
  if (hasPeer) {
    // No site is active, or the wrong one. A copy that this site has received may be older than its files.
    const peer = await site.requirePeer();
    await demote(run, peer);
    await activate(site, peer);
    return "own-files";
  }
  const source = await run.once("source", async (): Promise<Source> => {
    if (files?.role === "active") return "own-files";
    await run.once("set aside", async () => {
      await site.turnServices("offline");
      await site.setFilesAside({ isUrgent: true });
    });
    try {
      await site.applyCopy(null, { key: "takeover", links: true });
      return "last-copy";
    } catch (thrown) {
      if (toProblem(thrown).code !== "site.no-copy" || !wasActive(files)) throw thrown;
      return "own-files";
    }
  });
  await site.writeTerm({ term: numberOf(files) + 2, role: "active" });
  await site.setRole("active", { isAlone: true });
  return source;
}

/** A lost site has come back as active, or its files are newer than its role says. */
async function keepActive(run: Run, site: Site, other: Site, force: boolean): Promise<void> {
  const isSettled = other.link.role === "standby" && !(await other.owner().catch(() => null));
  if (isSettled) return;
  const theirs = await other.readTerm();
  // A planned switch is the same request, and its sender may not know that this site has returned as active (L7).
  if (!force && numberOf(theirs) > numberOf(await site.readTerm()))
    throw problemError({ code: "site.served-later", params: { site: site.name, other: other.name } });
  if (other.link.role === "active" || theirs?.role === "active") await demote(run, other);
  // Setting the role again makes a copy due: the other site may have none.
  await activate(site, other);
}

/** Keeps what the site wrote after its last copy. If that fails, the site serves as before. */
async function demote(run: Run, site: Site): Promise<void> {
  const rollback = new Rollback();
  try {
    rollback.add(() => site.restoreServices());
    await run.once("keep files", async () => {
      await site.turnServices("offline");
      await site.keepFiles();
    });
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
  const term = await run.once("term", async () => {
    const theirs = numberOf(await peer.readTerm());
    if (numberOf(await site.readTerm()) > theirs)
      throw problemError({ code: "site.has-newer", params: { site: site.name, other: peer.name } });
    return theirs;
  });
  await sendAndApply(run, peer, site, { term, links: false });
  await site.turnServices("online").finally(() => site.turnServices("offline"));
};
