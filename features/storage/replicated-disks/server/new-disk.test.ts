import { describe, expect, it } from "vitest";
import { clonedDisk, disksOf } from "@/agent/host/example-disks";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { requireDifferentDisks } from "@/features/storage/replicated-disks/server/check-new-disk";
import { newDiskOperations } from "@/features/storage/replicated-disks/server/new-disk";
import { newDiskRequest } from "@/features/storage/replicated-disks/testing/example-disk";
import { partsWith, problemOf, runWith } from "@/features/storage/testing/operation";
import type { TaskInput, TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import { problemError } from "@/protocol/phrase";
import { sampleDefinition, samplePlan } from "@/server/clusters/sample-reports";
import type { FeatureOperationParts } from "@/server/feature-parts";

const request = newDiskRequest([
  { node: "alpha", device: "/dev/sdb" },
  { node: "beta", device: "/dev/sdc" },
]);

const unfenced = definitionOfPlan({ ...samplePlan, fencing: { ...samplePlan.fencing, enabled: false } });

interface Scene {
  bytes?: number;
  sectorBytes?: number;
  /** Another node uses the disk once this task has run. */
  usedAfter?: TaskType;
  fails?: TaskType;
  /** The node on which that task works. */
  spared?: string;
  version?: number;
  /** What both disks say of themselves. */
  ids?: string[];
  definition?: Definition;
}

/** Creates the disk with agents that answer so. Returns the code of the problem and the tasks that ran. */
async function create(scene: Scene, change: Partial<typeof request> = {}) {
  const done: string[] = [];
  const made: Partial<TaskInput<"drbd.make-copy">>[] = [];
  const run = runWith((node, type, input: object) => {
    if (type === "drbd.make-copy") made.push(input);
    done.push(`${type} ${node}`);
    if (type === scene.fails && node !== scene.spared) throw new Error("refused");
    if (type !== "drbd.check-disk") return {};
    const { bytes = 10e9, sectorBytes } = node === "alpha" ? { sectorBytes: 512, bytes: 10e9 } : scene;
    const names = { device: "/dev/disk/by-path/a", path: "/dev/sdb" };
    return { ...names, bytes, sectorBytes, version: scene.version, minors: [0], ports: [] };
  });
  const requireUnused = async () => {
    if (done.includes(`${scene.usedAfter} beta`))
      throw problemError({ code: "disk.used-elsewhere", params: { node: "alpha", device: "" } });
  };
  const disks = ["/dev/sdb", "/dev/sdc"].map((path) => ({ path, ids: scene.ids ?? [] }));
  const report = () => ({ host: { disks } as unknown as HostReport });
  const clusters = { report } as unknown as FeatureOperationParts["clusters"];
  const parts = partsWith(scene.definition ?? sampleDefinition);
  const { execute } = newDiskOperations({ clusters }, requireUnused)["replicated-disk.create"];
  const problem = await problemOf(execute(run, { ...request, ...change }, parts));
  return { code: problem?.code, done, made, steps: run.steps };
}

describe("a replicated disk is refused before anything is changed", () => {
  it.each<[string, string, Scene, Partial<typeof request>]>([
    ["disks of different sizes", "disk.sizes-differ", { bytes: 20e9 }, {}],
    ["one disk that both nodes see", "disk.same-disk", { ids: ["wwn-0x1"] }, {}],
    ["different sector sizes", "disk.sectors-differ", { sectorBytes: 4096 }, {}],
    [
      "data that another node uses",
      "disk.used-elsewhere",
      { usedAfter: "drbd.check-disk" },
      { source: "beta" },
    ],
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
    const { done } = await create({ fails, ...(fails === "drbd.make-copy" && { spared: "alpha" }) });
    expect(done.filter((task) => task.startsWith("drbd.remove-copy")).sort(), fails).toEqual([
      "drbd.remove-copy alpha",
      "drbd.remove-copy beta",
    ]);
  }
});

it("the second node stops DRBD only when the first has stopped it", async () => {
  const { done } = await create({ fails: "drbd.hand-over" });
  expect(done.filter((task) => task.startsWith("drbd.hand-over"))).toEqual(["drbd.hand-over alpha"]);
});

it("the second copy is begun only when the first is made", async () => {
  expect((await create({ fails: "drbd.make-copy" })).made).toHaveLength(1);
});

it.each([8, 9])("the set-up says that it is untested only with DRBD 9 (version %i)", async (version) => {
  const { steps } = await create({ fails: "drbd.format", version });
  expect(steps.some(({ finding }) => finding?.code === "finding.drbd-untested")).toBe(version === 9);
});

it("the nodes are asked again after the shrinking", async () => {
  expect(await create({ usedAfter: "drbd.shrink" }, { source: "beta" })).toMatchObject({
    code: "disk.used-elsewhere",
    made: [],
  });
});

it("both nodes get the persistent names, and one secret", async () => {
  const { made } = await create({ fails: "drbd.format" });
  expect(made[0]?.copies?.[0]?.device).toBe("/dev/disk/by-path/a");
  expect(made.map(({ secret }) => secret)).toEqual([expect.stringMatching(/^\w{48}$/), made[0]?.secret]);
});

it("volumes with the same UUID are one disk only if they are on one LUN", () => {
  const plain = (id: string) => ({
    name: "sdb",
    ids: [id],
    children: [{ name: "vg-data", type: "lvm", ids: ["dm-uuid-LVM-6a"] }],
  });
  for (const diskOf of [plain, clonedDisk]) {
    const check =
      (...ids: string[]) =>
      () =>
        requireDifferentDisks(
          ids.map((id) => ({ node: { name: id, serverId: id }, device: "/dev/vg/data" })),
          (id) => ({ disks: disksOf(diskOf(id)) }) as HostReport,
        );
    expect(check("wwn-0x1", "wwn-0x2")).not.toThrow();
    expect(check("wwn-0x1", "wwn-0x1")).toThrow(/same disk/);
  }
});
