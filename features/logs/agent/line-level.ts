import type { LogLevel } from "@/features/logs/protocol";

const names: Record<string, LogLevel> = {
  emerg: "error",
  alert: "error",
  crit: "error",
  critical: "error",
  error: "error",
  err: "error",
  fatal: "error",
  panic: "error",
  warning: "warning",
  warn: "warning",
  notice: "notice",
  note: "notice",
  info: "info",
  log: "info",
  debug: "debug",
  trace: "debug",
};

/** Pacemaker's `(function) notice: text` and resource agents' `ERROR: text`. */
const first = /^\s*(?:\([\w.-]+\)\s*)?(\w+):\s+/;
/** `[emerg] text` of nginx, `[core:error]` of Apache, `123 [ERROR] [MY-1]` of MariaDB: near the beginning. */
const bracketed = /^[^[]{0,40}\[(?:\w+:)?(\w+)\]/;

/** The level that a line names itself, with the text without it where it stands first. */
export function levelled(line: string): { level: LogLevel | null; text: string } {
  const [all = "", word = ""] = first.exec(line) ?? [];
  const level = names[word.toLowerCase()];
  if (level) return { level, text: line.slice(all.length) };
  return { level: names[bracketed.exec(line)?.[1]?.toLowerCase() ?? ""] ?? null, text: line.trimStart() };
}
