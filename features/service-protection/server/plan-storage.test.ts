import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import type { FoundService } from "@/features/service-discovery/protocol";
import { MIB } from "@/features/service-protection/model/space";
import { planNewStore, planOnDisk } from "@/features/service-protection/server/plan-storage";
import type { AgentHub } from "@/server/agents/agent-hub";
import { sampleDefinition } from "@/server/clusters/sample-reports";

const volume = (mib: number) => ({ place: { kind: "volume", group: "system" }, freeBytes: mib * MIB });
const file = (mib: number) => ({ place: { kind: "file", folder: "/var/lib" }, freeBytes: mib * MIB });

function plan({
  spaces = [file(9000)] as object[],
  hasDrbd = true,
  networks = sampleDefinition.networks,
  obstacle = null as string | null,
  dataMib = 100,
  files = 10,
  content = "files",
  unmeasured = [] as string[],
  ...wishes
}) {
  const ofFolders = { exists: true, bytes: dataMib * MIB, freeBytes: 9000 * MIB, refusals: [], warnings: [] };
  const hub = { runTask: async () => ({ hasDrbd, obstacle, spaces, ...ofFolders }) } as unknown as AgentHub;
  const choice = {
    node: "alpha",
    services: ["shop.service"],
    folders: ["/srv/shop"],
    address: null,
    disk: null,
    ...wishes,
  };
  return planNewStore(
    { hub },
    { definition: { ...sampleDefinition, networks }, isNew: true },
    choice,
    {
      bytes: dataMib * MIB,
      files,
      unmeasured,
      found: [{ path: "/srv/shop", content }] as FoundService["data"],
    },
    randomUUID(),
  );
}

it("a volume group is taken before a file, unless it is too small, and only a file comes with a warning", async () => {
  expect(await plan({ spaces: [volume(2000), file(9000)] })).toMatchObject({
    newDisk: { disks: Array(2).fill({ place: { kind: "volume" } }) },
    warnings: [],
  });
  expect(await plan({ spaces: [volume(20), file(9000)] })).toMatchObject({
    newDisk: { disks: Array(2).fill({ place: { kind: "file" } }) },
    warnings: [{ code: "protection.disk-in-file" }],
  });
});

it("a private network is preferred, the clients' one is encrypted, and without IPsec a person must decide", async () => {
  const networks = sampleDefinition.networks.filter(({ role }) => role !== "private");
  const lacking = { networks, obstacle: "kernel" };
  expect((await plan({})).newDisk).toMatchObject({ network: "Private", encrypt: false });
  expect(await plan({ networks })).toMatchObject({
    newDisk: { network: "Public", encrypt: true },
    refusals: [],
  });
  expect((await plan(lacking)).refusals).toMatchObject(Array(2).fill({ code: "disk.no-ipsec-kernel" }));
  expect(await plan({ ...lacking, encrypt: false } as object)).toMatchObject({
    refusals: [],
    warnings: [{ code: "protection.disk-in-file" }, { code: "protection.clear-text" }],
  });
});

it("without DRBD, the plan proposes a folder, and says why and what it may lose", async () => {
  const { newDisk, newFolder, refusals, warnings } = await plan({ hasDrbd: false });
  expect([newDisk, newFolder?.group, refusals]).toEqual([undefined, "Shop", []]);
  expect(warnings.map(({ fallback }) => fallback).join()).toMatch(/no DRBD.*srv.shop: after a crash/);
});

it.each([
  [100, 1024],
  [2000, 4000],
  [3000, 4500],
])("%i MiB of data get a disk of %i MiB where 9000 are free", async (dataMib, sizeMib) => {
  expect(await plan({ dataMib })).toMatchObject({ refusals: [], newDisk: { sizeMib } });
});

it.each([
  ["too little space", { dataMib: 8000 }, "alpha can spare only 9000 MiB"],
  ["a size below that of the data", { dataMib: 1000, sizeMib: 1000 }, "needs a disk of at least"],
  ["data of unknown size", { unmeasured: ["/srv/films"] }, "size of /srv/films is not known"],
  ["a chosen disk on a kernel without DRBD", { hasDrbd: false, store: "disk" }, "has no DRBD module"],
  ["SQLite without a disk", { store: "folder", content: "sqlite" }, "would corrupt"],
  ["MariaDB without a disk", { hasDrbd: false, content: "mariadb" }, "Use New Replicated Database"],
  ["a disk with too few inodes", { files: 100_000, sizeMib: 1000 }, "needs a disk of at least 2019 MiB"],
  ["a folder for too many files", { store: "folder", files: 300_000 }, "holds at most 200"],
  ["a folder without room", { store: "folder", dataMib: 8500 }, "only 9000 MiB free"],
])("%s is refused", async (_, given, sentence) => {
  expect((await plan(given)).refusals[0]?.fallback).toContain(sentence);
});

it("an existing disk is refused if it has too few inodes, unless its file system has no such limit", async () => {
  const { definition, resource = "" } = await plan({});
  const data = { bytes: MIB, files: 5000, unmeasured: [] };
  const refusalsWith = (freeFiles?: number) =>
    planOnDisk(definition, resource, data, { freeBytes: 100 * MIB, freeFiles }).refusals;
  expect(refusalsWith(4999)).toMatchObject([{ code: "protection.no-inodes" }]);
  expect([refusalsWith(5000), refusalsWith()]).toEqual([[], []]);
});
