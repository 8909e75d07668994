import { once } from "node:events";
import { stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { runCommand, startCommand } from "@/agent/run-command";
import { readFreeSpace } from "@/features/service-protection/agent/free-space";
import { MOST_LINKS, SURVEY_SECONDS, type Survey } from "@/features/service-protection/protocol";
import type { TaskInput } from "@/protocol/agent-task";
import { isInDirectory } from "@/protocol/unmounted-data";

const BLOCK_BYTES = 512;
const MOST_TARGETS = 400;
const BUSY_SECONDS = 60;
/** Three fields for each entry: its facts, its path, and a link's target. */
const FORMAT = "%y %b %n %i %C@\\0%p\\0%l\\0";

/** Keeps nothing for an entry, unless it has hard links. */
export async function survey(
  { folder, covered }: TaskInput<"service.survey">,
  withinSeconds: number = SURVEY_SECONDS,
): Promise<Survey> {
  const { freeBytes } = await readFreeSpace(folder);
  const found = {
    seconds: 0,
    files: 0,
    bytes: 0,
    busyBytes: 0,
    device: (await stat(folder)).dev,
    freeBytes,
  };
  const busySince = Date.now() / 1000 - BUSY_SECONDS;
  const links = new Map<string, string>();
  const counted = new Set<string>();

  function count(facts: string): void {
    const [type, blocks, names, inode = "", changedAt] = facts.split(" ");
    if (counted.has(inode)) return;
    if (type === "f" && names !== "1") counted.add(inode);
    const bytes = Number(blocks) * BLOCK_BYTES;
    found.files++;
    found.bytes += bytes;
    if (type === "f" && Number(changedAt) >= busySince) found.busyBytes += bytes;
  }
  const isCovered = (path: string) => covered.some((place) => isInDirectory(path, place));
  function noteLink(link: string, target: string): void {
    if (!isCovered(target) && links.size < MOST_TARGETS) links.set(target, link);
  }

  const find = startCommand("find", [folder, "-xdev", "-printf", FORMAT]);
  const ended = once(find, "close");
  const timer = setTimeout(() => find.kill(), withinSeconds * 1000).unref();
  find.stderr.resume();
  let began: number | undefined;
  let rest = "";
  for await (const chunk of find.stdout.setEncoding("utf8")) {
    began ??= performance.now();
    const fields = `${rest}${chunk}`.split("\0");
    while (fields.length > 3) {
      const [facts = "", path = "", target] = fields.splice(0, 3);
      count(facts);
      if (target) noteLink(path, resolve(dirname(path), target));
    }
    rest = fields.join("\0");
    found.seconds = (performance.now() - began) / 1000;
  }
  // The exit code says nothing: files of a running service vanish.
  const [, signal] = await ended;
  clearTimeout(timer);
  const real = await realPaths([...links.keys()]);
  const outwardLinks = [...links]
    .map(([target, link], index) => ({ link, target: real[index] ?? target }))
    .filter(({ target }) => !isCovered(target))
    .slice(0, MOST_LINKS);
  return { ...found, outwardLinks, isComplete: signal === null && found.files > 0 };
}

/** In another process, because a path on another server may hang. Empty if that fails. */
async function realPaths(paths: readonly string[]): Promise<string[]> {
  if (paths.length === 0) return [];
  const output = await runCommand("realpath", ["--canonicalize-missing", "--zero", "--", ...paths]).catch(
    () => null,
  );
  return output?.stdout.split("\0") ?? [];
}
