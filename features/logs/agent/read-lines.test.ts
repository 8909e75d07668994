import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { journalLine } from "@/features/logs/agent/journal";
import { fileLines, timedLine } from "@/features/logs/agent/log-files";
import { notInJournal } from "@/features/logs/agent/read-logs";
import { logsOfService } from "@/features/logs/agent/service-logs";
import { linesAbout } from "@/features/logs/model/line-filter";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}`, import.meta.url), "utf8");
const services = new Map([["nginx.service", "Unit"]]);
const journal = recorded("journal-nginx-broken.jsonl")
  .split("\n")
  .flatMap((line) => journalLine(line, services, null) ?? []);
const file = { path: "/var/log/pacemaker/pacemaker.log", source: "pacemaker", resource: null } as const;
const written = Date.parse("2026-12-18T04:21:00Z");

describe("the journal of a node whose nginx has a wrong configuration", () => {
  it("has nginx's own message as an error of the resource, by its agent and by its unit", () => {
    const wrong = journal.filter(({ text }) => text.includes('unknown directive "gzipp"'));
    expect(wrong.map(({ source, resource, level }) => [source, resource, level])).toEqual([
      ["resource-agent", "Web-Server", "error"],
      ["service", "Unit", "error"],
    ]);
  });

  it("has Pacemaker's lines with their level and without its words, and output over several lines", () => {
    expect(
      journal.find(({ text }) => text.startsWith("Result of start operation for Web-Server")),
    ).toMatchObject({
      source: "pacemaker",
      level: "notice",
      program: "pacemaker-controld",
      resource: null,
      text: "Result of start operation for Web-Server on alpha: not installed",
    });
    const output = journal.find(({ text }) => text.startsWith("Web-Server_start_0@alpha output ["));
    expect(output).toMatchObject({ source: "resource-agent", resource: "Web-Server" });
    expect(output?.text.split("\n")).toHaveLength(3);
  });

  it("gives each line a key of its own and an order", () => {
    expect(new Set(journal.map(({ key }) => key)).size).toBe(journal.length);
    expect(journal.map(({ at }) => at)).toEqual(journal.map(({ at }) => at).sort((a, b) => a - b));
  });

  it("shows true times where the clock was set since, and the written ones of another boot", () => {
    const [line = ""] = recorded("journal-nginx-broken.jsonl").split("\n");
    const { _BOOT_ID: bootId, __MONOTONIC_TIMESTAMP: us } = JSON.parse(line);
    const aheadOfMonotonic = 1_000_000;
    const at = (boot: string) => journalLine(line, services, { bootId: boot, aheadOfMonotonic })?.at;
    expect(at(bootId)).toBe(Math.round(Number(us) / 1000) + aheadOfMonotonic);
    expect(at("other")).toBe(journal[0]?.at);
  });

  it("has the lines of this product's own agent as sentences", () => {
    const message =
      '{"level":40,"time":1797613442217,"console":{"port":42149},"msg":"the console does not answer"}';
    const entry = {
      MESSAGE: message,
      _SYSTEMD_UNIT: "understudy-agent.service",
      SYSLOG_IDENTIFIER: "node",
      __REALTIME_TIMESTAMP: "5000",
      __CURSOR: "s=1;i=a;b",
      PRIORITY: "6",
    };
    expect(journalLine(JSON.stringify(entry), services, null)).toMatchObject({
      level: "warning",
      program: "understudy-agent",
      source: "agent",
      text: 'the console does not answer console={"port":42149}',
    });
  });

  it("reads messages that are no text, and passes over what says nothing", () => {
    const entry = {
      MESSAGE: [...Buffer.from("\u001b[31mred")],
      __REALTIME_TIMESTAMP: "5000",
      __CURSOR: "s=1;i=a;b",
    };
    expect(journalLine(JSON.stringify(entry), services, null)).toMatchObject({ at: 5, key: "ja" });
    expect(journalLine(JSON.stringify({ ...entry, MESSAGE: null }), services, null)).toBeNull();
    expect(journalLine("-- No entries --", services, null)).toBeNull();
  });
});

describe("log files", () => {
  it("have Pacemaker's lines with program, level and text", () => {
    const lines = fileLines(recorded("pacemaker.log"), file, written);
    expect(lines.find(({ text }) => text.startsWith("Web-Server start (call 6"))).toMatchObject({
      level: "info",
      program: "pacemaker-execd",
      source: "pacemaker",
    });
    expect(lines.find(({ text }) => text.includes("gzipp"))).toMatchObject({
      level: "error",
      source: "resource-agent",
      resource: "Web-Server",
      program: "nginx(Web-Server)",
    });
    // What the journal has already is not shown twice.
    const more = notInJournal(journal, lines);
    expect(more.every(({ level }) => level === "info")).toBe(true);
    expect(more.some(({ text }) => text.includes("gzipp"))).toBe(false);
    expect(notInJournal([], lines)).toEqual(lines);
  });

  it.each([
    ["2026/12/18 04:20:19 [emerg] 288#288: x", new Date(2026, 11, 18, 4, 20, 19).getTime()],
    ["2026-12-18T04:20:19.123456Z 0 [ERROR] x", Date.parse("2026-12-18T04:20:19.123Z")],
    ["2026-12-18 04:20:19.500 UTC [12] FATAL:  x", Date.parse("2026-12-18T04:20:19.500Z")],
    ["[Fri Dec 18 04:20:19.250000 2026] [core:error] x", new Date(2026, 11, 18, 4, 20, 19, 250).getTime()],
    ["Dec 18 04:20:19 x", new Date(2026, 11, 18, 4, 20, 19).getTime()],
    ["Dec 31 23:59:59 x", new Date(2025, 11, 31, 23, 59, 59).getTime()],
    ["  at somewhere", undefined],
    ["Foo 18 04:20:19 x", undefined],
  ])("have the time of %s", (line, at) => {
    expect(timedLine(line, written)?.at).toBe(at);
  });

  it("keep lines without a time with the one before", () => {
    const text = "2026/12/18 04:20:19 [error] first\n  second\n\n";
    const lines = fileLines(text, { path: "/var/log/x.log", source: "service", resource: "X" }, written);
    expect(lines.map(({ level }) => level)).toEqual(["error", "error"]);
    expect(lines[1]?.at).toBe(lines[0]?.at);
    expect(lines[1]?.key).not.toBe(lines[0]?.key);
  });

  it("have a key of their own for each line, also out of order and in files of one name", () => {
    const text = ["18", "19", "18"].map((second) => `2026/12/18 04:20:${second} [error] x`).join("\n");
    const lines = ["/var/log/nginx/error.log", "/var/log/apache2/error.log"].flatMap((path) =>
      fileLines(text, { path, source: "service", resource: "X" }, written),
    );
    expect(new Set(lines.map(({ key }) => key)).size).toBe(6);
  });
});

it("a name is found as a whole word, with the action that Pacemaker appends", () => {
  const isAbout = linesAbout(["Web"]);
  const says = (text: string, resource: string | null = null) => isAbout({ text, resource });
  expect([says("Web_start_0 on alpha"), says("Actions: Stop Web ( alpha )")]).toEqual([true, true]);
  expect([says("Web-Server_start_0"), says("MyWeb"), says("Web", "Other")]).toEqual([false, false, false]);
});

describe("where a service writes", () => {
  it("follows from its type and its parameters", () => {
    const nginx = logsOfService({
      name: "W",
      type: "ocf:heartbeat:nginx",
      parameters: { configfile: "/etc/w.conf" },
    });
    expect(nginx.check).toEqual(["nginx", "-t", "-c", "/etc/w.conf"]);
    expect(nginx.files).toEqual(["/var/log/nginx/error.log"]);
    const own = logsOfService({ name: "A", type: "systemd:shop", parameters: {} });
    expect(own).toEqual({ units: ["shop.service"], files: [], check: null });
    const pgsql = {
      name: "D",
      type: "ocf:heartbeat:pgsql",
      parameters: { logfile: "/var/log/postgresql/d.log" },
    };
    expect(logsOfService(pgsql).files).toEqual(["/var/log/postgresql/d.log"]);
  });
});
