import { once } from "node:events";
import { createInterface } from "node:readline";
import { startCommand } from "@/agent/run-command";
import type { TaskResult } from "@/protocol/agent-task";
import { phrase, problemError } from "@/protocol/phrase";

/** In a line of `ls -l`. It is the only standard tool that shows ACLs. */
const TRAITS = [
  { code: "protection.special-file", line: /^[bcps]/, among: "refusals" },
  { code: "protection.has-acl", line: /^.{10}\+/, among: "refusals" },
  { code: "protection.set-id", line: /^(.{3}|.{6})s/i, among: "warnings" },
  { code: "protection.hard-link", line: /^-\S+ +(?!1 )\d/, among: "warnings" },
] as const;

/** Names the first file of each kind that a synchronised folder does not carry. */
export async function inspectFiles({
  folder,
}: {
  folder: string;
}): Promise<TaskResult<"service.inspect-files">> {
  const list = ["ls", "-ldn", "--quoting-style=literal", "--time-style=+"];
  const find = startCommand("find", [folder, "-exec", ...list, "{}", "+"]);
  const ended = once(find, "close");
  find.stderr.resume();
  const found: TaskResult<"service.inspect-files"> = { refusals: [], warnings: [] };
  let isListed = false;
  for await (const text of createInterface(find.stdout)) {
    const at = text.indexOf(` ${folder}`);
    // The rest of a name with a line break.
    if (at < 0) continue;
    isListed = true;
    for (const { code, line, among } of TRAITS)
      if (line.test(text) && !found[among].some((each) => each.code === code))
        found[among].push(phrase(code, { path: text.slice(at + 1) }));
  }
  // The exit code says nothing: files of a running service vanish.
  await ended;
  if (!isListed) throw problemError({ code: "command.failed", params: { program: "find" } });
  return found;
}
