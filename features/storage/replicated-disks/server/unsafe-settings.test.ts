import { expect, it } from "vitest";
import { defaultSettings } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import type { CopySetup } from "@/features/storage/replicated-disks/protocol-upkeep";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { attentionWhen } from "@/server/attention/testing/changed-reports";
import { BETA } from "@/server/clusters/sample-reports";

const definition = withDisk();
const usual = { device: "/dev/vg/data", deviceBytes: 1e9, settings: defaultSettings };

const itemWith = (ofBeta: Partial<CopySetup>, changing = false) =>
  attentionWhen(
    ({ report }, server) => {
      const setup = { ...usual, ...(server === BETA && ofBeta) };
      Object.assign(report.host ?? {}, { drbd: [], drbdCopies: [{ resource: "Data", setup }] });
    },
    { definition, changing },
  ).find(({ kind }) => kind === "disk-settings");

it("a device name that can change at a restart is a risk, also while the disk is offline (L8)", () => {
  expect(itemWith({})).toBeUndefined();
  expect(itemWith({ device: "/dev/sdb" })).toMatchObject({
    level: "at-risk",
    applications: ["Data"],
    causes: [{ params: { node: "beta", device: "/dev/sdb" } }],
  });
});

it("a missing secret leads to the replication settings", () => {
  expect(itemWith({ secretId: null })?.remedies).toEqual([
    { do: "replication-settings", resource: "Data-Copy" },
  ]);
});

it("different settings are listed, except while an operation changes them", () => {
  const settings = { ...defaultSettings, copyLimitMib: 7 };
  expect(itemWith({ settings })?.causes).toMatchObject([{ code: "attention.disk-settings-differ" }]);
  expect(itemWith({ settings }, true)).toBeUndefined();
});
