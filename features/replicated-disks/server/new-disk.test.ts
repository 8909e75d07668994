import { describe, expect, it } from "vitest";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { newDiskOperations } from "@/features/replicated-disks/server/new-disk";
import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import type { RequestOf } from "@/protocol/operation";
import { toProblem } from "@/protocol/problem";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, BETA, sampleDefinition, samplePlan } from "@/server/clusters/sample-reports";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";

const request: RequestOf<"replicated-disk.create"> = {
  ...{ id: ALPHA, clusterId: ALPHA, type: "replicated-disk.create", name: "Data", network: "Private" },
  disks: [
    { node: "alpha", device: "/dev/sdb" },
    { node: "beta", device: "/dev/sdc" },
  ],
  mountPoint: "/srv/data",
  fileSystem: "ext4",
  owner: null,
  source: null,
};

const unfenced = definitionOfPlan({ ...samplePlan, fencing: { ...samplePlan.fencing, enabled: false } });

interface Scene {
  bytes?: number;
  fails?: TaskType;
  /** What both disks say of themselves. */
  ids?: string[];
  definition?: Definition;
}

/** Creates the disk with agents that answer so. Returns the code of the problem and the tasks that ran. */
async function create(scene: Scene, change: Partial<typeof request> = {}) {
  const done: string[] = [];
  const runTask = async (server: string, type: TaskType) => {
    done.push(`${type} ${server === ALPHA ? "alpha" : "beta"}`);
    if (type === scene.fails) throw new Error("refused");
    const bytes = server === ALPHA ? 10e9 : (scene.bytes ?? 10e9);
    return type === "drbd.check-disk" ? { bytes, minors: [0], ports: [] } : {};
  };
  const hub = { isConnected: () => true, greetingOf: () => null, runTask } as unknown as AgentHub;
  const disks = ["/dev/sdb", "/dev/sdc"].map((path) => ({ path, ids: scene.ids ?? [] }));
  const report = () => ({ host: { disks } as unknown as HostReport });
  const clusters = { report } as unknown as FeatureOperationParts["clusters"];
  const parts = {
    definitions: { load: async () => ({ definition: scene.definition ?? sampleDefinition }) },
    hostnameOf: (server: string) => (server === ALPHA ? "alpha" : "beta"),
  } as unknown as ExecutorParts;
  const run = new OperationRun(ALPHA, "root", hub, () => {});
  const { execute } = newDiskOperations({ clusters })["replicated-disk.create"];
  const problem = await execute(run, { ...request, ...change }, parts).then(() => null, toProblem);
  return { code: problem?.code, done };
}

describe("a replicated disk is refused before anything is changed", () => {
  it.each<[string, string, Scene, Partial<typeof request>]>([
    ["disks of different sizes", "disk.sizes-differ", { bytes: 20e9 }, {}],
    ["one disk that both nodes see", "disk.same-disk", { ids: ["wwn-0x1"] }, {}],
    ["a network without the nodes", "disk.no-address", {}, { network: "Storage" }],
    ["a cluster without fencing", "safety.data-without-fencing", { definition: unfenced }, {}],
    ["a name that is taken", "name.taken", {}, { name: "Web" }],
    [
      "two disks of one node",
      "disk.one-per-node",
      {},
      { disks: [0, 1].map(() => ({ node: "alpha", device: "/dev/sdb" })) },
    ],
  ])("with %s", async (_, code, scene, change) => {
    const { done, ...said } = await create(scene, change);
    expect(said.code).toBe(code);
    expect(done.filter((task) => !/packages.install|check-disk/.test(task))).toEqual([]);
  });

  it("but not because hypervisors give the disks of different machines the same name", async () => {
    const ids = ["scsi-0QEMU_QEMU_HARDDISK_drive-scsi0"];
    expect((await create({ ids, fails: "drbd.format" })).done).toContain("drbd.format alpha");
  });
});

it("a set-up that fails is undone on both nodes", async () => {
  for (const fails of ["drbd.make-copy", "drbd.format", "drbd.hand-over"] as const) {
    const { done } = await create({ fails });
    expect(done.filter((task) => task.startsWith("drbd.remove-copy")).sort(), fails).toEqual([
      "drbd.remove-copy alpha",
      "drbd.remove-copy beta",
    ]);
  }
});

it("the nodes of the sample are those of the request", () => {
  expect(sampleDefinition.nodes.map(({ serverId }) => serverId)).toEqual([ALPHA, BETA]);
});
