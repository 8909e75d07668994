import { describe, expect, it } from "vitest";
import { timingOf, withTiming } from "@/compiler/corosync-conf/timing-values";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { withoutResource } from "@/compiler/editing/deletion";
import { withOnline } from "@/compiler/editing/edit-groups";
import { featureNodeSettings } from "@/features/server";
import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import {
  cibOf,
  confOf,
  failure,
  linksOf,
  partsWith,
  refusal,
  runWith,
  storedOf,
} from "@/server/operations/testing/operation-scene";

const conflict = failure("definition.changed");
const notSettled = failure("resources.not-settled");
/** The cluster has what was decided. */
const [cib, conf] = [cibOf(sampleDefinition), confOf(sampleDefinition)];

/** What the agent is given to apply and what is recorded, in their order. */
interface Options {
  cibRefused?: boolean;
  isResumed?: boolean;
  movedOn?: number;
  saveFails?: boolean;
  restoreFails?: boolean;
  quorate?: boolean;
  doesNotStop?: boolean;
  doesNotRestart?: boolean;
  cib?: string;
  conf?: string;
  confUnread?: string;
  /** With a feature whose settings record each call. */
  notesSettings?: boolean;
}
function scene(options: Options = {}) {
  const done: string[] = [];
  let movedOn = options.movedOn ?? 0;
  let corosyncConf = options.conf ?? conf;
  let isAway = false;
  const runTask = async (
    server: string,
    type: TaskType,
    input: { configuration?: string; guard?: string | null; corosyncConf?: string },
  ) => {
    if (type === "cluster.write-configuration") corosyncConf = input.corosyncConf ?? "";
    if (type === "cluster.read-links") return linksOf(server);
    if (type === "simulate") return { summary: [], actions: [], outcome: {} };
    if (type === "cluster.wait-online" && isAway) throw notSettled;
    if (type === "cluster.restart" && options.doesNotRestart) {
      isAway = true;
      throw notSettled;
    }
    if (type.startsWith("cluster.") && type !== "cluster.read-configuration") return {};
    if (type === "cib.read")
      return { xml: options.cib ?? cib, epoch: `0.${7 + (options.movedOn ?? 0) - movedOn}.3` };
    if (type === "cluster.read-configuration" && options.confUnread)
      throw failure(options.confUnread, "Not read.");
    if (type === "cluster.read-configuration") return { corosyncConf };
    if (type === "resources.wait") {
      if (options.doesNotStop) throw notSettled;
      done.push("offline");
      return { waitedMs: 1 };
    }
    if (options.restoreFails && input.guard === null) throw failure("agent.lost", "The agent was lost.");
    if (movedOn-- > 0 || options.cibRefused) throw failure("cib.changed", "Changed.");
    const says = (text: string) => input.configuration?.includes(text);
    if (says("maintenance-mode")) done.push("maintenance");
    const offline = says('id="Front"')
      ? "renamed"
      : says('name="target-role"')
        ? "Web stopped"
        : says('id="Address"')
          ? "as before"
          : "Address gone";
    done.push(`${type}: ${offline}, guard ${input.guard}`);
    return { epoch: "0.8" };
  };
  const parts = partsWith(sampleDefinition, {
    commandNode: async () => (options.quorate === false ? null : "alpha"),
    nodeSettings: options.notesSettings ? [noting(done)] : featureNodeSettings,
    definitions: {
      save: async (_before: unknown, { definition }: { definition: Definition }) => {
        if (options.saveFails) throw conflict;
        done.push("recorded");
        return { ...storedOf(definition), revision: 5 };
      },
    },
  });
  const earlier = options.isResumed
    ? { values: {}, servers: [], savedAt: 0, steps: [], cancelledBy: null }
    : null;
  const run = runWith(runTask, {}, { earlier, save: async () => {}, forget: async () => {} });
  const take = (change: (before: Definition) => Definition) =>
    changeDefinition(run, parts, ALPHA, "test", change);
  return { done, take };
}
/** Settings of a feature that record each call. */
const noting = (done: string[]): NodeSettings => ({
  changes: () => [],
  requirePossible: () => void done.push("possible"),
  apply: async () => {
    done.push("applied");
    return async () => void done.push("rolled back");
  },
  finish: async () => void done.push("finished"),
});
const offline = (before: Definition): Definition => withOnline(before, "Web", false);
const gone = (before: Definition) => withoutResource(before, "Address");
const renamed = (before: Definition) => applyEdit(before, { type: "rename", id: "Address", name: "Front" });

describe("changeDefinition", () => {
  it.each([
    [0, "0.7"],
    [2, "0.9"],
  ])(
    "applies, then records. After %i changes that no definition decides, its guard is %s",
    async (movedOn, guard) => {
      const { done, take } = scene({ movedOn });
      expect((await take(offline)).stored.revision).toBe(5);
      expect(done).toEqual([`cib.apply: Web stopped, guard ${guard}`, "recorded"]);
    },
  );

  const drifted = refusal("cluster.drifted");
  const oneDrift = refusal("cluster.drifted", { params: { count: 1 } });
  it.each<[string, Options, object]>([
    ["a node's corosync.conf differs", { conf: conf.replace("token: 1000", "token: 2000") }, drifted],
    ["others have changed the CIB", { cib: cib.replace("192.0.2.30", "192.0.2.99") }, oneDrift],
    ["the cluster refuses the CIB", { cibRefused: true }, refusal("cib.changed")],
    ["the cluster has no quorum", { quorate: false }, refusal("cluster.no-quorum")],
  ])("changes and records nothing if %s", async (_, options, refused) => {
    const { done, take } = scene(options);
    await expect(take(offline)).rejects.toMatchObject(refused);
    expect(done).toEqual([]);
  });

  it("touches nothing with a definition that does not hold together", async () => {
    const { done, take } = scene();
    const doubled = (before: Definition) => ({ ...before, nodes: [...before.nodes, ...before.nodes] });
    await expect(take(doubled)).rejects.toMatchObject(refusal("definition.invalid"));
    expect(done).toEqual([]);
  });

  it("changes nothing while a node cannot read its corosync.conf, unless it has none or is gone", async () => {
    const unread = scene({ confUnread: "internal.unexpected" });
    await expect(unread.take(offline)).rejects.toMatchObject(refusal("internal.unexpected"));
    expect(unread.done).toEqual([]);
    for (const confUnread of ["corosync-conf.missing", "agent.lost"])
      expect((await scene({ confUnread }).take(offline)).stored.revision).toBe(5);
  });

  it("stores a change that it had applied before the console restarted, and takes any other for drift", async () => {
    for (const halfway of [gone(sampleDefinition), withOnline(sampleDefinition, "Address", false)]) {
      const { done, take } = scene({ cib: cibOf(halfway), isResumed: true });
      await expect(take(offline)).rejects.toMatchObject(drifted);
      await take(gone);
      expect(done.filter((each) => each !== "offline")).toEqual([
        "cib.apply: Address gone, guard 0.7",
        "recorded",
      ]);
      await expect(scene({ cib: cibOf(halfway) }).take(gone)).rejects.toMatchObject(drifted);
    }
  });

  it("changes timeouts and the CIB together, also when the epoch moved meanwhile", async () => {
    const { done, take } = scene({ movedOn: 1 });
    await take((before) => withTiming(offline(before), { ...timingOf(before), tokenMs: 2000 }));
    expect(done).toEqual(["cib.apply: Web stopped, guard 0.8", "recorded"]);
  });

  const oneNetworkAtATime = (before: Definition) =>
    withTiming(before, { ...timingOf(before), linkMode: "passive" });
  it("keeps the CIB while Corosync restarts, and changes it afterwards", async () => {
    const { done, take } = scene();
    await take((before) => oneNetworkAtATime(offline(before)));
    expect(done.filter((each) => each.startsWith("cib.apply"))).toEqual([
      ...["cib.apply: as before, guard null", "cib.apply: as before, guard null"],
      "cib.apply: Web stopped, guard 0.7",
    ]);
  });

  it("does not end the maintenance when a node is missing after the restart", async () => {
    const { done, take } = scene({ doesNotRestart: true });
    const renamedToo = (before: Definition) => oneNetworkAtATime(renamed(before));
    await expect(take(renamedToo)).rejects.toMatchObject(refusal("engine.left-in-maintenance"));
    expect(done).toEqual([
      ...["cib.apply: Web stopped, guard 0.7", "offline"],
      ...["maintenance", "cib.apply: Web stopped, guard null"],
    ]);
  });

  it("goes on with a later epoch also when it has to stop a resource first", async () => {
    const { done, take } = scene({ movedOn: 1 });
    expect((await take(renamed)).stored.revision).toBe(5);
    expect(done[0]).toBe("cib.apply: Web stopped, guard 0.8");
  });

  it("puts the cluster back when the change cannot be recorded", async () => {
    const { done, take } = scene({ saveFails: true });
    await expect(take(offline)).rejects.toBe(conflict);
    expect(done).toEqual(["cib.apply: Web stopped, guard 0.7", "cib.apply: as before, guard null"]);
  });

  it("applies the settings of features before the CIB, and finishes them once the change is recorded", async () => {
    const { done, take } = scene({ notesSettings: true });
    await take(offline);
    const changed = ["possible", "applied", "cib.apply: Web stopped, guard 0.7"];
    expect(done).toEqual([...changed, "recorded", "finished"]);
    const failing = scene({ notesSettings: true, saveFails: true });
    await expect(failing.take(offline)).rejects.toBe(conflict);
    expect(failing.done).toEqual([...changed, "cib.apply: as before, guard null", "rolled back"]);
  });

  it("ends with the first failure if the rollback fails too, and reports both", async () => {
    const { take } = scene({ saveFails: true, restoreFails: true });
    await expect(take(offline)).rejects.toMatchObject({
      problem: { code: "definition.changed", detail: { text: "Not rolled back: The agent was lost." } },
    });
  });

  it("stops what goes or is renamed first, while its place in the order still holds", async () => {
    for (const [change, after] of [
      [gone, "Address gone"],
      [renamed, "renamed"],
    ] as const) {
      const { done, take } = scene();
      await take(change);
      expect(done).toEqual([
        "cib.apply: Web stopped, guard 0.7",
        "offline",
        `cib.apply: ${after}, guard 0.8`,
        "recorded",
      ]);
    }
  });

  it("leaves it running if it does not stop", async () => {
    const { done, take } = scene({ doesNotStop: true });
    await expect(take(renamed)).rejects.toMatchObject(refusal("resources.not-settled"));
    expect(done).toEqual(["cib.apply: Web stopped, guard 0.7", "cib.apply: as before, guard null"]);
  });
});
