import { describe, expect, it } from "vitest";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withGroup } from "@/compiler/editing/edit-groups";
import { withMaintenance } from "@/compiler/editing/maintenance";
import { driftOf } from "@/compiler/live-configuration";
import { featureNodeSettings } from "@/features/server";
import type { TaskInput, TaskType } from "@/protocol/agent-task";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import type { RunTaskOptions } from "@/server/agents/agent-hub";
import { failure as failedStart } from "@/server/attention/testing/changed-reports";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { deleteGroup, setGroupOnline } from "@/server/operations/executors/group-operations";
import { setMaintenance } from "@/server/operations/executors/maintenance";
import { pauseNode } from "@/server/operations/executors/node-operations";
import {
  cibOf,
  confOf,
  failure,
  partsWith,
  refusal,
  runWith,
  storedOf,
} from "@/server/operations/testing/operation-scene";

const failures = [failedStart("Address", "alpha", "no such adapter")];

/** A cluster that obeys every task. Other tools may have changed it. */
function scene(
  options: {
    decided?: Definition;
    live?: string;
    failed?: boolean;
    waits?: (signal?: AbortSignal) => Promise<unknown>;
  } = {},
) {
  let cib = options.live ?? cibOf(sampleDefinition);
  let decided = options.decided ?? sampleDefinition;
  const done: string[] = [];
  const runTask = async (_server: string, type: TaskType, input: unknown, { signal }: RunTaskOptions) => {
    if (type === "cib.read") return { xml: cib, epoch: "0.7.3" };
    if (type === "cluster.read-configuration") return { corosyncConf: confOf(decided) };
    done.push(type);
    if (type === "cib.apply") cib = `<cib>${(input as TaskInput<"cib.apply">).configuration}</cib>`;
    if (type === "cib.apply") return { epoch: "0.8.0" };
    if (type === "resources.wait") return (await options.waits?.(signal)) ?? { waitedMs: 1 };
    return {};
  };
  const parts = partsWith(decided, {
    nodeSettings: featureNodeSettings,
    stateOf: () => ({ failures: options.failed ? failures : [], resources: {} }),
    groupsOn: () => [],
    definitions: {
      load: async () => storedOf(decided),
      async save(_before: unknown, { definition }: { definition: Definition }) {
        done.push("recorded");
        decided = definition;
        return storedOf(decided);
      },
    },
  });
  const run = runWith(runTask);
  const request = { id: ALPHA, clusterId: ALPHA, group: "Web" };
  return {
    done,
    run,
    takeOffline: (group = "Web") =>
      setGroupOnline(run, { ...request, type: "group.take-offline", group }, parts),
    bringOnline: () => setGroupOnline(run, { ...request, type: "group.bring-online" }, parts),
    pause: () => pauseNode(run, { id: ALPHA, clusterId: ALPHA, type: "node.pause", node: "beta" }, parts),
    maintain: (group: string) =>
      setMaintenance(run, { ...request, type: "group.maintenance", group, on: true }, parts),
    remove: (resources: string[]) => deleteGroup(run, { ...request, type: "group.delete", resources }, parts),
    /** The values that other tools have changed. */
    drift: () => driftOf(decided, {}, cib).map(({ theirs }) => theirs),
    isOnline: () => groupsOf(decided).find(({ name }) => name === "Web")?.online,
  };
}

const foreign = cibOf(sampleDefinition).replace("192.0.2.30", "192.0.2.99");

describe("in an emergency", () => {
  it("a group is taken offline while changes of other tools are pending, and these stay as they are", async () => {
    const cluster = scene({ live: foreign });
    expect(cluster.drift()).toEqual(["192.0.2.99"]);
    await cluster.takeOffline();
    expect(cluster.done).toEqual(["cib.apply", "recorded", "resources.wait"]);
    expect(cluster.isOnline()).toBe(false);
    expect(cluster.drift()).toEqual(["192.0.2.99"]);
    await cluster.pause();
    expect(cluster.drift()).toEqual(["192.0.2.99"]);
  });

  it("a group that another tool removed is saved as offline for when it is restored; an unknown group is refused", async () => {
    const renamed = cibOf(sampleDefinition).replaceAll('"Web"', '"Other"');
    const cluster = scene({ live: renamed });
    await cluster.takeOffline();
    expect(cluster.done).toEqual(["recorded"]);
    await expect(scene().takeOffline("Nothing")).rejects.toMatchObject(refusal("group.unknown"));
  });

  it("what is in maintenance on the cluster is refused before anything is changed", async () => {
    const cluster = scene({ live: cibOf(withMaintenance(sampleDefinition, "Web", true)), failed: true });
    await expect(cluster.bringOnline()).rejects.toMatchObject(refusal("object.in-maintenance"));
    expect(cluster.done).toEqual([]);
  });
});

it("maintenance of an empty group is refused, because the cluster has no place for it", async () => {
  const decided = withGroup(sampleDefinition, groupDefinitionSchema.parse({ name: "Later" }));
  const cluster = scene({ decided });
  await expect(cluster.maintain("Later")).rejects.toMatchObject(refusal("group.without-members"));
  expect(cluster.done).toEqual([]);
  await cluster.maintain("Web");
  expect(cluster.done).toEqual(["cib.apply", "recorded"]);
});

it("a group is deleted with the resources that were confirmed, and with no others", async () => {
  await expect(scene().remove([])).rejects.toMatchObject(refusal("group.not-empty"));
  const cluster = scene();
  await cluster.remove(["Address"]);
  // Stopped in order before it is taken out.
  expect(cluster.done).toEqual(["cib.apply", "resources.wait", "cib.apply", "recorded"]);
  expect(cluster.isOnline()).toBeUndefined();
});

describe("brought online", () => {
  it("its failures are forgotten first, and only where there are any", async () => {
    const failed = scene({ failed: true });
    await failed.bringOnline();
    expect(failed.done).toEqual(["failures.clean", "resources.wait"]);
    const well = scene();
    await well.bringOnline();
    expect(well.done).toEqual(["resources.wait"]);
  });

  it("it can be cancelled while it waits: what was decided stays and is said", async () => {
    const cancelled = failure("task.cancelled", "Cancelled.");
    const waits = (signal?: AbortSignal) =>
      new Promise((_resolve, reject) => signal?.addEventListener("abort", () => reject(cancelled)));
    const cluster = scene({ waits });
    const going = cluster.bringOnline();
    const ended = expect(going).rejects.toMatchObject({
      problem: { code: "cancelled.online", params: { user: "ann", subject: "Web" } },
    });
    await expect.poll(() => cluster.done).toContain("resources.wait");
    cluster.run.cancel("ann");
    await ended;
    expect(cluster.isOnline()).toBe(true);
  });

  it("cancelled before it waits, it does not begin to", async () => {
    const cluster = scene();
    cluster.run.cancel("ann");
    await expect(cluster.bringOnline()).rejects.toMatchObject(refusal("cancelled.online"));
    expect(cluster.done).toEqual([]);
  });
});
