import { once } from "node:events";
import { type CommandOutput, startCommand } from "@/agent/run-command";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import { type Route, unisonArguments } from "@/features/storage/synced-folders/agent/unison";
import { type Change, parseChanges, type Side } from "@/features/storage/synced-folders/model/plan";
import type { Transfer } from "@/features/storage/synced-folders/protocol-safety";

const OUTPUT_KEPT = 4 << 20;
const PLAN_HEADING = /\nlocal {10}.{12} {7}\n/;
const PROCEED = /\nProceed with propagating updates\? \[\] $/;
const WARNING = /Press return to continue\.\[<spc>\] $/;
/** A line of the plan ends with two spaces, so no file's name can pass for a prompt. */
const WHICH_WAY = / {2}\[f?\] $/;
const PROGRESS = /(\d+)% [^\r\n]*?([\d:-]+) ETA/g;
const KEYS = { self: "<", peer: ">", skip: "/" };

interface Dialogue {
  /** Overrules Unison: the side that each change goes to; null skips it. */
  direct?(change: Change): Side | null;
  /** Called when both copies are scanned, and nothing is changed yet. */
  approve(plan: Change[]): Promise<boolean>;
  onProgress(transfer: Transfer): void;
}

export interface Result extends CommandOutput {
  /** null: there was nothing to approve. */
  isApproved: boolean | null;
}

/**
 * Runs Unison without a deadline (L6). It has no dry run, but its text interface shows the plan and waits. So the plan that is
 * approved is exactly the one that is carried out. Exit codes: 0 equal, 1 files skipped, 2 files failed, 3 aborted.
 */
export async function runUnison(route: Route, options: string[], dialogue: Dialogue): Promise<Result> {
  const mode = ["-dumbtty", "-contactquietly", "-confirmbigdel=false", `-auto=${!dialogue.direct}`];
  const child = startCommand("unison", [...unisonArguments(route), ...mode, ...options], {
    environment: { UNISON: placesOf(route.id).records },
  });
  await once(child, "spawn");
  const closed = once(child, "close");
  const say = (key: string) => child.stdin.write(`${key}\n`);
  child.stdin.on("error", () => undefined); // Its exit code tells why it ended.
  let [stdout, stderr, tail] = ["", "", ""];
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    if (stderr.length < OUTPUT_KEPT) stderr += text.replace(/^\[(BGN|END)\].*\n/gm, "");
  });
  const plan: Change[] = [];
  let hasPlan = false;
  let isApproved: boolean | null = null;
  try {
    for await (const text of child.stdout.setEncoding("latin1") as AsyncIterable<string>) {
      tail = tail.slice(-100) + text;
      if (WARNING.test(tail)) say("");
      if (isApproved !== null) {
        const [, percent, left = ""] = [...text.matchAll(PROGRESS)].at(-1) ?? [];
        if (percent) dialogue.onProgress({ percent: Number(percent), secondsLeft: secondsOf(left) });
        if (stdout.length < OUTPUT_KEPT) stdout += text.replace(/ *\d+% [^\r\n]* ETA|\r *\r/g, "");
        continue;
      }
      stdout = hasPlan ? stdout + text : tail;
      hasPlan ||= PLAN_HEADING.test(tail);
      if (!hasPlan || !(PROCEED.test(tail) || WHICH_WAY.test(tail))) continue;
      const changes = parseChanges(stdout);
      stdout = "";
      if (!dialogue.direct) for (const change of changes) plan.push(change);
      if (PROCEED.test(tail)) {
        if (plan.length === 0) throw new Error("Unison's list of changes cannot be read.");
        isApproved = await dialogue.approve(plan);
        say(isApproved ? "y" : "q");
        continue;
      }
      const asked = changes.at(-1);
      const target = asked && dialogue.direct?.(asked);
      if (asked && target) plan.push({ ...asked, target });
      say(KEYS[target ?? "skip"]);
    }
  } finally {
    // Unison aborts when its input ends.
    child.stdin.end();
    await closed;
  }
  const said = isApproved ? Buffer.from(stdout, "latin1").toString() : "";
  return { stdout: said, stderr, exitCode: child.exitCode ?? 3, isApproved };
}

const secondsOf = (clock: string): number | null =>
  clock.includes("-") ? null : clock.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
