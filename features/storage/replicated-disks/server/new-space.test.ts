import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import type { SpacePlace } from "@/features/storage/replicated-disks/protocol-space";
import { newDiskOperations } from "@/features/storage/replicated-disks/server/new-disk";
import { newDiskRequest, withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { partsWith, problemOf, runWith } from "@/features/storage/testing/operation";
import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import type { UnfinishedDisk } from "@/protocol/unfinished-disk";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import type { FeatureOperationParts } from "@/server/feature-parts";

const file = { kind: "file", folder: "/var/lib/understudy-disks" } as const;

interface Scene {
  /** On alpha, whose disks have 512-byte sectors. Beta has a file on 4096-byte sectors. */
  place?: SpacePlace;
  left?: UnfinishedDisk[];
  /** What Pacemaker has when a restarted console resumes the set-up. */
  resumedWith?: Definition;
}

/** Making the file system fails, which ends the operation. */
async function create({ place = file, left, resumedWith }: Scene) {
  const tasks: { type: TaskType; input: object }[] = [];
  const saved: Definition[] = [];
  const answer = (node: string, type: TaskType, input: object) => {
    tasks.push({ type, input });
    if (type === "drbd.format") throw new Error("refused");
    if (type === "cib.read")
      return { xml: `<cib>${compile(resumedWith ?? sampleDefinition, {}).configuration}</cib>` };
    if (type === "host.report") return { disks: [], unfinishedDisks: left };
    return { minors: [], ports: [], sectorBytes: node === "alpha" ? 512 : 4096 };
  };
  const save = async (_: unknown, next: { definition: Definition }) => {
    saved.push(next.definition);
    return next;
  };
  const parts = partsWith(sampleDefinition, {
    definitions: { load: async () => ({ definition: sampleDefinition, secrets: {} }), save },
    commandNode: async () => "alpha",
    lifecycles: {},
  });
  const earlier = {
    values: { "set-up": { value: "earlier" } },
    servers: [],
    savedAt: 0,
    steps: [],
    cancelledBy: null,
  };
  const nothing = async () => {};
  const run = runWith(answer, { resumption: resumedWith && { earlier, save: nothing, forget: nothing } });
  const clusters = { report: () => ({ host: null }) } as unknown as FeatureOperationParts["clusters"];
  const request = newDiskRequest([
    { node: "alpha", place },
    { node: "beta", place: file },
  ]);
  const { execute } = newDiskOperations({ clusters }, nothing)["replicated-disk.create"];
  const problem = await problemOf(execute(run, { ...request, sizeMib: 100 }, parts));
  const changes = tasks.filter(({ type }) => type === "disk-space.make" || type === "drbd.remove-copy");
  return { code: problem?.code ?? null, changes, saved };
}

it("both files get the larger sector size, and a volume with smaller sectors is refused", async () => {
  const made = { input: { sectorBytes: 4096 } };
  expect((await create({})).changes.slice(0, 2)).toMatchObject([made, made]);
  expect(await create({ place: { kind: "volume", group: "vg" } })).toMatchObject({
    code: "disk.sectors-differ",
    changes: [],
  });
});

it("a repeated request first removes the file of an earlier attempt, but never undoes a real disk", async () => {
  const firstAfter = async (device: string) =>
    (await create({ left: [{ name: "Data", kind: "copy", device }] })).changes[0];
  expect(await firstAfter("/dev/disk-files/Data-0123abcd")).toMatchObject({
    type: "drbd.remove-copy",
    input: { isLate: true },
  });
  expect(await firstAfter("/dev/vg/data")).toMatchObject({ type: "disk-space.make" });
});

it("a restarted console begins again if Pacemaker does not have the disk", async () => {
  const { changes } = await create({ resumedWith: sampleDefinition });
  expect(changes.slice(0, 3).map(({ type }) => type)).toEqual([
    "drbd.remove-copy",
    "drbd.remove-copy",
    "disk-space.make",
  ]);
});

it("a restarted console stores a disk that Pacemaker has, and removes nothing even if it was changed since", async () => {
  expect(await create({ resumedWith: withDisk() })).toEqual({ code: null, changes: [], saved: [withDisk()] });
  expect(await create({ resumedWith: withDisk("/srv/other") })).toEqual({
    code: "disk.set-up-interrupted",
    changes: [],
    saved: [],
  });
});
