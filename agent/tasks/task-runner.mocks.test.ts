import { randomUUID } from "node:crypto";
import { createGenerator } from "json-schema-faker";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { TaskRunner } from "@/agent/tasks/task-runner";
import { agentTasks, type TaskType } from "@/protocol/agent-task";

/** Nothing is done: what is asked of it is noted. */
const { done, results } = vi.hoisted(() => ({ done: [] as string[], results: [] as unknown[] }));
vi.mock("@/agent/tasks/executors", async (original) => {
  const { executors } = await original<{ executors: Record<string, unknown> }>();
  const note = (type: string) => async () => {
    done.push(type);
    return results.shift();
  };
  return { executors: Object.fromEntries(Object.keys(executors).map((type) => [type, note(type)])) };
});

vi.mock("@/agent/jobs/await-jobs");

const seed = Number(process.env.FUZZ_SEED);
const types = Object.keys(agentTasks) as TaskType[];
const generator = createGenerator({ seed, alwaysFakeOptionals: true, maxItems: 2, minItems: 1, maxDepth: 8 });

/** Texts that go on to a program by stdin or in a file, or are only compared: they are nobody's operand. */
const freeTexts: Record<string, string> = {
  "fence-device.check parameters.*": "stdin of the fence agent, a line break is refused",
  "fence-device.check secretParameters.*": "stdin of the fence agent, a line break is refused",
  "fence-device.check plug": "stdin of the fence agent, a line break is refused",
  "cluster.write-configuration corosyncConf": "a file, which Corosync reads",
  "cluster.write-configuration clusterName": "compared with the name in corosync.conf",
  "cluster.write-configuration replaces": "compared with the name in corosync.conf",
  "cluster.remove clusterName": "compared with the name in corosync.conf",
  "job.start input": "JSON, checked with the schema of its task",
  "time.keep settings": "a file, which chronyd checks",
  "cib.apply configuration": "stdin, checked by Pacemaker",
  "cluster.follow configuration": "parsed as XML, and compared with what is set up here",
  "cib.apply guard": "compared with the live epoch",
  "simulate.configuration configuration": "a file of its own, read by the scheduler",
  "resource.validate parameters.*": "the environment of the resource agent",
  "farm.inspect farm.check.text": "compared with a page, and escaped in a file for HAProxy",
  "logs.read text": "compared with the lines that were read",
  "logs.read services.*.parameters.*": "the path of a log, which must be a file under /var/log",
  "service.check-configuration parameters.*": "a path that begins with /, behind the option that takes it",
  "resources.wait active.*": "compared with what the cluster runs",
  "resources.wait inactive.*": "compared with what the cluster runs",
  "disk-space.make seenElsewhere.*": "compared with the identifiers of disks",
  "drbd.allow-only node": "escaped in XML on stdin",
  "iscsi.log-in chap.user": "a file, which iscsid reads",
  "iscsi.log-in chap.password": "a file, which iscsid reads",
  "folder.check excludes.*": "compared with the names of files",
  "folder.digest excludes.*": "compared with the names of files",
  "folder.list excludes.*": "compared with the names of files",
  "snapshot.list-files search": "stdin, compared with the names of files",
  "folder.versions search": "compared with the names of files",
  "folder.connect settings.excludes.*": "a regular expression, behind the option that takes it",
  "use.measure groups.*.name": "returned with the result",
  "use.measure groups.*.resources.*": "compared with the names in the CIB",
  "database.inspect needs.*.*": "the name of a locale or file, which is looked up",
  "database.enrol source.needs.*.*": "the name of a locale or file, which is looked up",
  "database.repair shared.*": "compared, or written to the database's settings",
  "database.enrol source.version": "compared with the installed version",
  "database.enrol source.shared.*": "compared, or written to the database's settings",
  "services.needs resources.*.parameters.*": "searched for paths, which are only read",
  "services.check-durability services.*": "compared with the ids of the running services",
  "standby.inspect ownWords.*": "compared with the content of files",
  "cloud.identify settings.*": "JSON on stdin",
  "cloud.check settings.*": "JSON on stdin",
  "cloud.check instance": "JSON on stdin",
  "cloud.check instances.*": "JSON on stdin",
  "cloud.inspect settings.*": "JSON on stdin",
  "cloud.inspect instance": "JSON on stdin",
  "cloud.approve settings.*": "JSON on stdin",
  "cloud.approve instance": "JSON on stdin",
  "cloud.approve event": "JSON on stdin",
  "cloud.watch settings.*": "JSON on stdin",
  "cloud.watch instance": "JSON on stdin",
  "cloud.reach settings.*": "JSON on stdin",
  "cloud.reach instance": "JSON on stdin",
};

/** An input that the task takes, every field of it there. */
async function inputOf(type: TaskType): Promise<unknown> {
  const described = z.toJSONSchema(agentTasks[type].input, { io: "input", unrepresentable: "any" });
  const form = JSON.parse(JSON.stringify(described), (key, value) => {
    if (key === "maxLength") return Math.min(value, 60);
    if (key === "anyOf") return value.filter((each: { type?: string }) => each.type !== "null");
    // A record is to have an entry; the name will do for a node and for a parameter.
    if (typeof value?.additionalProperties === "object" && !value.properties)
      return { ...value, properties: { alpha: value.additionalProperties }, required: ["alpha"] };
    // What the generator cannot make.
    const folder = value?.allOf?.at(-1)?.pattern;
    if (folder?.endsWith("\\/")) return { type: "string", pattern: `${folder}[a-z]{3,8}$` };
    if (key !== "pattern" || !value.includes("\\p{")) return value;
    return new RegExp(value, "u").test("name") ? "^[a-z]{3,8}$" : "^/[a-z]{3,8}$";
  });
  for (let round = 0; round < 60; round++) {
    const made = JSON.parse(JSON.stringify(await generator.generate(form)));
    if (agentTasks[type].input.safeParse(made).success) return made;
  }
  throw new Error(`no input was found that ${type} takes`);
}

type Path = (string | number)[];
/** Every part of a value, itself among them, with where it is. */
function* partsOf(value: unknown, path: Path = []): Generator<{ path: Path; part: unknown }> {
  yield { path, part: value };
  if (typeof value !== "object" || value === null) return;
  for (const [key, inner] of Object.entries(value))
    yield* partsOf(inner, [...path, Array.isArray(value) ? Number(key) : key]);
}
/** The same with another part there. */
function changed(value: unknown, [key, ...rest]: Path, part: unknown): unknown {
  if (key === undefined) return part;
  const inner = changed((value as Record<string, unknown>)[key], rest, part);
  return Array.isArray(value)
    ? value.map((each, i) => (i === key ? inner : each))
    : { ...(value as object), [key]: inner };
}

describe(`the agent refuses by itself, whatever the console let through (FUZZ_SEED=${seed})`, () => {
  const inputs = new Map<TaskType, unknown>();
  const heard: string[] = [];
  const events = {
    step: () => {},
    end: () => void heard.push("end"),
    changed: () => void heard.push("changed"),
    failedUnforeseen: () => {},
  };
  // A shared runner would soon be busy, and refuse for that reason.
  const takes = (type: string, input: unknown, more: object = {}) =>
    new TaskRunner(events).take({ id: randomUUID(), type, input, deadlineSeconds: 5, ...more }).accepted;
  beforeAll(async () => {
    for (const type of types) inputs.set(type, await inputOf(type));
  }, 30_000);

  it("takes what is right", async () => {
    for (const type of types) {
      expect([type, takes(type, inputs.get(type))]).toEqual([type, true]);
      await vi.waitFor(() => expect(done.splice(0)).toEqual([type]));
    }
  });

  it("only a task that may have changed the server has it read again", async () => {
    const heardOf = async (type: TaskType) => {
      heard.length = 0;
      takes(type, inputs.get(type));
      await vi.waitFor(() => expect(heard).toContain("end"));
      return [...heard];
    };
    expect(await heardOf("address.check")).toEqual(["end"]);
    expect(await heardOf("packages.install")).toEqual(["end", "changed"]);
    done.length = 0;
  });

  it("takes a cancellation and an undo while all places are taken", async () => {
    const runner = new TaskRunner(events);
    const accepts = (type: TaskType) =>
      runner.take({ id: randomUUID(), type, input: inputs.get(type), deadlineSeconds: 5 }).accepted;
    for (let place = 0; place < 16; place++) accepts("simulate");
    expect((["simulate", "task.cancel", "fault.undo"] as const).map(accepts)).toEqual([false, true, true]);
    await vi.waitFor(() => expect(done).toHaveLength(18));
    done.length = 0;
  });

  it("fails a task whose result no message can carry", async () => {
    results.push({ xml: "é".repeat(5_000_000) });
    const task = { id: randomUUID(), type: "cib.read", input: {}, deadlineSeconds: 5 };
    const end = await new Promise((end) => new TaskRunner({ ...events, end }).take(task));
    expect(end).toMatchObject({ outcome: "failed", problem: { code: "task.result-over-limit" } });
    done.length = 0;
  });

  it("flags smuggled into a command (pcs CVE-2018-1086): an unknown field, at any depth, is an error", () => {
    for (const type of types) {
      const input = inputs.get(type);
      for (const { path, part } of partsOf(input)) {
        if (typeof part !== "object" || part === null || Array.isArray(part)) continue;
        const where = `${type} ${path.join(".")}`;
        // A record takes any name that is one; an option is none.
        const added = changed(input, path, { ...part, "--force": "yes" });
        expect([where, takes(type, added)]).toEqual([where, false]);
      }
      expect([type, takes(type, input, { args: ["--force"] })]).toEqual([type, false]);
    }
    expect(takes("shell.run", { command: "id" })).toBe(false);
    expect(done).toEqual([]);
  });

  it.each([
    ["path traversal (pcs CVE-2018-1079)", "../../etc/shadow"],
    ["a host name taken as an option of a command (Cockpit CVE-2026-4631)", "-oProxyCommand=id"],
    ["a command in a name (Hawk CVE-2020-35458)", "x;$(id)"],
  ])("%s: no field takes it but texts that are nobody's operand", (_lesson, hostile) => {
    const takenBy = new Set<string>();
    for (const type of types) {
      const input = inputs.get(type);
      for (const { path, part } of partsOf(input))
        if (typeof part === "string" && takes(type, changed(input, path, hostile)))
          takenBy.add(
            `${type} ${path.map((key) => (typeof key === "number" || key === "alpha" ? "*" : key)).join(".")}`,
          );
    }
    expect([...takenBy].filter((field) => !(field in freeTexts))).toEqual([]);
  });
});
