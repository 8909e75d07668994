import { describe, expect, it } from "vitest";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { featureNodeSettings } from "@/features/server";
import type { TaskType } from "@/protocol/agent-task";
import { CLUSTER_ADDRESS_RESOURCE } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { ALPHA, BETA, sampleHost, samplePlan } from "@/server/clusters/sample-reports";
import { createCluster, resumeCreate, undoCreate } from "@/server/operations/executors/create-cluster";
import {
  confOf,
  failure,
  nameOf,
  partsWith,
  refusal,
  runWith,
  storedOf,
} from "@/server/operations/testing/operation-scene";

const plan = {
  ...samplePlan,
  address: { network: "Public", address: "192.0.2.20" },
  time: { sources: ["203.0.113.7"] },
};
const definition = definitionOfPlan(plan);

/** Agents that note what they are told, and fail where the test says; only order and rollback are tested so. */
function scene(
  options: {
    fails?: [string, TaskType];
    slow?: [string, TaskType];
    taken?: boolean;
    /** Server → its corosync.conf; the console's own where none is given. */
    confs?: Record<string, string>;
  } = {},
) {
  const told: string[] = [];
  const is = (pair: [string, TaskType] | undefined, server: string, type: TaskType) =>
    pair?.[0] === server && pair[1] === type;
  const answers: Partial<Record<TaskType, (server: string) => unknown>> = {
    "host.report": (server) => ({
      ...sampleHost(server === ALPHA ? 1 : 2),
      existingCluster: { corosyncConf: false, cib: false, name: null },
    }),
    "address.check": () => ({ taken: options.taken ?? false, by: null }),
    "cluster.read-configuration": (server) => ({
      corosyncConf: options.confs?.[server] ?? confOf(definition),
    }),
    "time.keep": () => ({ source: "203.0.113.7", stratum: 3 }),
  };
  const runTask = async (server: string, type: TaskType) => {
    if (is(options.slow, server, type)) await new Promise((resolve) => setImmediate(resolve));
    told.push(`${type} ${nameOf(server)}`);
    if (is(options.fails, server, type)) throw failure("engine.not-started");
    return answers[type]?.(server) ?? {};
  };
  const run = runWith(runTask);
  const book: string[] = [];
  let seen = 0;
  const parts = partsWith(definition, {
    nodeSettings: featureNodeSettings,
    // Told one look later than the tasks know it.
    nodeState: () => (seen++ === 0 ? "joining" : "up"),
    fenceChecksOf: () => ({}),
    clusterMade: () => {},
    definitions: {
      create: async () => void book.push("created"),
      creationDone: async () => void book.push("done"),
      remove: async () => void book.push("removed"),
      load: async () => ({ ...storedOf(definition), creationOperationId: run.id }),
    },
  });
  const request = { plan, secrets: {}, confirmNoFencing: null } as unknown as RequestOf<"cluster.create">;
  return { told, book, run, create: () => createCluster(run, request, parts), parts };
}
const first = (told: string[], type: TaskType) => told.findIndex((entry) => entry.startsWith(`${type} `));
const last = (told: string[], type: TaskType) => told.findLastIndex((entry) => entry.startsWith(`${type} `));
const removed = (told: string[]) => told.filter((entry) => entry.startsWith("cluster.remove"));

describe("cluster.create", () => {
  it("checks all, then sets all clocks, then writes all, then starts all, then applies once", async () => {
    const { told, book, create, run } = scene();
    await create();
    expect(last(told, "address.check")).toBeLessThan(first(told, "time.keep"));
    expect(last(told, "time.keep")).toBeLessThan(first(told, "cluster.write-configuration"));
    expect(last(told, "cluster.write-configuration")).toBeLessThan(first(told, "cluster.start"));
    expect(last(told, "cluster.start")).toBeLessThan(first(told, "cib.apply"));
    expect(told.filter((entry) => entry.startsWith("cib.apply"))).toEqual(["cib.apply alpha"]);
    expect(removed(told)).toEqual([]);
    expect(book).toEqual(["created", "done"]);
    expect(run.steps.map(({ title }) => title.fallback).join()).toContain(CLUSTER_ADDRESS_RESOURCE);
    expect(run.steps.every(({ state }) => state === "succeeded")).toBe(true);
    expect(run.steps.at(-1)?.title.code).toBe("step.wait-reported");
  });

  it("writes nothing where the cluster's address is taken", async () => {
    const { told, book, create } = scene({ taken: true });
    await expect(create()).rejects.toMatchObject(refusal("address.in-use"));
    expect(first(told, "cluster.write-configuration")).toBe(-1);
    expect(book).toEqual([]);
  });

  it.each<TaskType>(["time.keep", "cluster.write-configuration", "cluster.start"])(
    "puts every server back when %s fails on one, and stays resumable",
    async (type) => {
      const { told, book, create } = scene({ fails: [BETA, type] });
      await expect(create()).rejects.toMatchObject(refusal("engine.not-started"));
      expect(removed(told).sort()).toEqual(["cluster.remove alpha", "cluster.remove beta"]);
      expect(book).toEqual(["created"]);
    },
  );

  it("does not start the rollback while another server is still being written", async () => {
    const type = "cluster.write-configuration";
    const { told, create } = scene({ fails: [ALPHA, type], slow: [BETA, type] });
    await expect(create()).rejects.toThrow();
    expect(last(told, type)).toBeLessThan(first(told, "cluster.remove"));
  });
});

describe("a creation that failed", () => {
  const conf = confOf(definition);
  /** A cluster with the same name and nodes, made with another tool since then. */
  const confs = { [BETA]: conf.replace(/^#.*\n/, "") };

  it("is undone on the servers that it prepared, whatever another cluster is called", async () => {
    const { told, book, run, parts } = scene({ confs });
    await undoCreate(run, { clusterId: ALPHA } as RequestOf<"cluster.undo-create">, parts);
    expect(removed(told)).toEqual(["cluster.remove alpha"]);
    expect(book).toEqual(["removed"]);
    expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "create.other-cluster" } });
  });

  it("is resumed on servers that it prepared, after these are cleared", async () => {
    const { told, book, run, parts } = scene();
    await resumeCreate(run, { clusterId: ALPHA } as RequestOf<"cluster.resume-create">, parts);
    expect(removed(told).sort()).toEqual(["cluster.remove alpha", "cluster.remove beta"]);
    expect(last(told, "cluster.remove")).toBeLessThan(first(told, "cluster.write-configuration"));
    expect(book).toEqual(["done"]);
  });
});
