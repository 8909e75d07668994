import { expect, it } from "vitest";
import { clonedDisk, disksOf, type Printed } from "@/agent/host/example-disks";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { sharedDisksPart } from "@/features/storage/shared-disks/server/shared-disk-state";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import type { ClusterState } from "@/protocol/console-state";
import type { Evidence } from "@/server/clusters/evidence";
import { samplePlan } from "@/server/clusters/sample-reports";

const mount = (device: string) => ({
  type: "ocf:heartbeat:Filesystem",
  parameters: { device, directory: "/srv/data" },
});
const volumes = { type: "ocf:heartbeat:LVM-activate", parameters: { vgname: "data" } };
const lun = (...children: Printed[]): Printed => ({ name: "sdb", ids: ["wwn-0x1"], children });
const multipath = (name: string): Printed => ({
  name: "sdb",
  children: [{ name, type: "mpath", ids: ["wwn-0x1"] }],
});
const withVolume = (name: string, type: string) =>
  lun({ name, type, children: [{ name: "data-files", type: "lvm" }] });
const wwid = "3600140512345678901234567890abcde";

/** The nodes that cannot reach the disk, after beta has reported these disks one after the other. */
function cutOff(resource: object, alpha: Printed | Printed[], ...moments: Printed[][]): string[] | undefined {
  const groups = [{ name: "Data", resources: [{ name: "files", ...resource }] }];
  const definition = definitionOfPlan(clusterPlanSchema.parse({ ...samplePlan, groups }));
  const chosen = { pacemaker: { resources: [{ name: "files", active: true, nodes: ["alpha"] }] } };
  let part: ReturnType<typeof sharedDisksPart> | undefined;
  for (const beta of moments) {
    const nodes = Object.entries({ alpha: [alpha].flat(), beta }).map(([name, disks]) => ({
      definition: { name },
      live: true,
      host: { disks: disksOf(...disks), iscsi: { sessions: [{ loggedIn: false, disks: ["lost"] }] } },
    }));
    const previous = { sharedDisks: part?.state ?? [] } as ClusterState;
    part = sharedDisksPart(definition, { nodes, chosen } as Evidence, { now: 0, previous });
  }
  return part?.dataGaps?.map(({ node }) => node);
}

it.each<[string, object, Printed]>([
  ["a multipath name", mount("/dev/mapper/mpatha"), multipath("mpatha")],
  ["a WWID", mount(`/dev/mapper/${wwid}`), multipath(wwid)],
  ["a multipath alias", mount("/dev/mapper/orders"), multipath("orders")],
  ["LVM on LUKS", volumes, withVolume("vault", "crypt")],
  ["LVM on RAID", volumes, withVolume("md0", "raid0")],
])("a node that has lost the LUN below %s is reported", (_, resource, alpha) => {
  expect(cutOff(resource, alpha, [lun()])).toEqual([]);
  expect(cutOff(resource, alpha, [])).toEqual(["beta"]);
});

it("a file system that is named by UUID is shared once two nodes have seen its LUN", () => {
  const alpha = { ...lun(), links: ["/dev/disk/by-uuid/1f"] };
  expect(cutOff(mount("UUID=1f"), alpha, [])).toEqual([]);
  expect(cutOff(mount("UUID=1f"), alpha, [lun()], [], [])).toEqual(["beta"]);
});

it("the disk below DRBD is not shared", () => {
  expect(cutOff(volumes, withVolume("drbd0", "disk"), [])).toEqual([]);
});

it("a mirror over two arrays is unreachable only without both", () => {
  const leg = withVolume("md0", "raid1");
  const alpha = [leg, { ...leg, name: "sdc", ids: ["wwn-0x2"] }];
  expect([cutOff(volumes, alpha, [lun()]), cutOff(volumes, alpha, [])]).toEqual([[], ["beta"]]);
});

it("a node that sees only the half of a mirror that its owner has lost cannot take over", () => {
  const leg = withVolume("md0", "raid1");
  const alpha = [leg, { ...leg, name: "lost", ids: ["wwn-0x2"] }];
  expect(cutOff(volumes, alpha, [{ name: "sdc", ids: ["wwn-0x2"] }])).toEqual(["beta"]);
  expect(cutOff(volumes, alpha, [lun()])).toEqual([]);
});

it("the own disks of cloned machines are not shared", () => {
  expect(cutOff(mount("UUID=1f"), clonedDisk("wwn-0x1"), [clonedDisk("wwn-0x2")])).toEqual([]);
});
