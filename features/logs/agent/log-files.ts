import { open, realpath } from "node:fs/promises";
import { basename } from "node:path";
import { DAY_MS } from "@/common/time-units";
import { originOf, type ReadLine } from "@/features/logs/agent/journal";
import { levelled } from "@/features/logs/agent/line-level";
import type { LogSource } from "@/features/logs/protocol";

/** Only the end of a file is read. */
const BYTES_MAX = 1024 * 1024;
/** A parameter of a resource may name any file; only logs are shown. */
const LOGS = "/var/log/";

export interface LogFile {
  path: string;
  source: LogSource;
  resource: string | null;
}

/** The lines at the end of a log file, oldest first. No lines: there is no such file, or it lies outside /var/log. */
export async function readLogFile(file: LogFile): Promise<{ lines: ReadLine[]; cut: boolean }> {
  const nothing = { lines: [], cut: false };
  // Resolved first, so that no link in /var/log leads elsewhere.
  const path = await realpath(file.path).catch(() => null);
  if (!path?.startsWith(LOGS)) return nothing;
  const handle = await open(path).catch(() => null);
  if (!handle) return nothing;
  try {
    const stat = await handle.stat();
    if (!stat.isFile()) return nothing;
    const start = Math.max(0, stat.size - BYTES_MAX);
    const buffer = Buffer.alloc(stat.size - start);
    const { bytesRead } = await handle.read(buffer, 0, buffer.length, start);
    const text = buffer.subarray(0, bytesRead).toString("utf8");
    return {
      lines: fileLines(start > 0 ? text.slice(text.indexOf("\n") + 1) : text, file, stat.mtimeMs),
      cut: start > 0,
    };
  } finally {
    await handle.close();
  }
}

/** Pure: a line without a time belongs to the one before it. `writtenAt`: when the file was last written, in ms. */
export function fileLines(text: string, { path, source, resource }: LogFile, writtenAt: number): ReadLine[] {
  const lines: ReadLine[] = [];
  const linesAt = new Map<number, number>();
  for (const line of text.split("\n")) {
    if (line.trim() === "") continue;
    const timed = timedLine(line, writtenAt);
    const before = lines.at(-1);
    const at = timed?.at ?? before?.at ?? Math.floor(writtenAt);
    const program = timed?.program ?? (timed ? undefined : before?.program) ?? basename(path);
    const { level, text: said } = timed ? levelled(timed.text) : { level: null, text: line };
    const number = linesAt.get(at) ?? 0;
    linesAt.set(at, number + 1);
    lines.push({
      // Counted within its instant: offsets would change when the file is rotated.
      key: `${path} ${at} ${number}`.slice(-200),
      level: level ?? (timed === null ? before?.level : null) ?? "notice",
      at,
      ...(source === "pacemaker" ? originOf({ program, text: said }) : { source, resource }),
      program: program.slice(0, 200),
      text: said,
    });
  }
  return lines;
}

const months = "JanFebMarAprMayJunJulAugSepOctNovDec";
const monthOf = (name = "") => months.indexOf(name) / 3;

interface TimedLine {
  at: number;
  text: string;
  program?: string;
}

/** The time at the beginning of a line, in this server's time zone unless it names one; null: it has none. */
export function timedLine(line: string, writtenAt: number): TimedLine | null {
  // nginx, MariaDB, PostgreSQL: 2026/12/18 04:01:10, 2026-12-18T04:01:10.123456Z, 2026-12-18 04:01:10.123 UTC
  const iso =
    /^\[?(\d{4})[-/](\d\d)[-/](\d\d)[ T]+(\d\d?):(\d\d):(\d\d)(?:[.,](\d{1,6}))?(Z| UTC|[+-]\d\d:\d\d)?\]?\s*/.exec(
      line,
    );
  if (iso) {
    const [all, year, month, day, hour, minute, second, part, zone] = iso;
    const date = `${year}-${month}-${day}T${hour?.padStart(2, "0")}:${minute}:${second}.${(part ?? "").padEnd(3, "0").slice(0, 3)}`;
    const at = Date.parse(date + (zone ? zone.replace(" UTC", "Z") : ""));
    return Number.isNaN(at) ? null : { at, text: line.slice(all.length) };
  }
  // Apache: [Fri Dec 18 04:01:10.123456 2026]
  const apache = /^\[\w{3} (\w{3}) +(\d+) (\d\d):(\d\d):(\d\d)(?:\.(\d{3})\d*)? (\d{4})\]\s*/.exec(line);
  if (apache) {
    const [all, month, day, hour, minute, second, ms = "0", year] = apache;
    const parts = [Number(year), monthOf(month), Number(day), Number(hour), Number(minute)] as const;
    return { at: new Date(...parts, Number(second), Number(ms)).getTime(), text: line.slice(all.length) };
  }
  // Syslog's, Pacemaker's and Corosync's: Dec 18 04:01:10.123 alpha pacemaker-execd [123] (function) info: …
  const syslog =
    /^(\w{3}) +(\d+) (\d\d):(\d\d):(\d\d)(?:\.(\d{3})\d*)? +(?:(?:\S+ +)?([\w.()-]+) *\[\d+\]:? )?/.exec(
      line,
    );
  if (!syslog || !Number.isInteger(monthOf(syslog[1])) || monthOf(syslog[1]) < 0) return null;
  const [all, month, day, hour, minute, second, ms = "0", program] = syslog;
  const inYear = (year: number) =>
    new Date(
      ...([
        year,
        monthOf(month),
        Number(day),
        Number(hour),
        Number(minute),
        Number(second),
        Number(ms),
      ] as const),
    ).getTime();
  const year = new Date(writtenAt).getFullYear();
  // Such lines have no year: one that would be later than the file is of the year before.
  const at = inYear(year) > writtenAt + DAY_MS ? inYear(year - 1) : inYear(year);
  return { at, text: line.slice(all.length).trimStart(), ...(program ? { program } : {}) };
}
