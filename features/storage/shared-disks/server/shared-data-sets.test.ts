import { expect, it } from "vitest";
import { readCib } from "@/compiler/cib-model/read";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { hostDisk } from "@/features/storage/disks/testing/example-disks";
import { sharedDisksPart } from "@/features/storage/shared-disks/server/shared-disk-state";
import { hasOwnCopyOn } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { HostDisk } from "@/protocol/host-report";
import { toProblem } from "@/protocol/problem";
import type { Evidence } from "@/server/clusters/evidence";

/** The disks of alpha and bravo; null: the node is down. */
type Seen = [HostDisk[] | null, HostDisk[] | null];
const names = ["alpha", "bravo"];

function cluster({ before = "", constraints = "" } = {}): Definition {
  const { configuration } =
    readCib(`<cib><configuration><crm_config/><nodes/><resources><group id="Data">${before}
    <primitive id="Data-Volumes" class="ocf" provider="heartbeat" type="LVM-activate">
      <instance_attributes id="set"><nvpair id="name" name="vgname" value="Data"/></instance_attributes>
    </primitive></group></resources><constraints>${constraints}</constraints></configuration></cib>`);
  const notes = { emptyGroups: [], descriptions: {}, dependencies: {} };
  const nodes = names.map((name) => ({ name, serverId: name }));
  return { nodes, networks: [], configuration, notes, secretParameters: {} } as unknown as Definition;
}

const idle = (...ids: string[]) => hostDisk({ fileSystem: "LVM2_member", ids });
const active = (disk: HostDisk, volume = "Data-data"): HostDisk[] => [
  { ...disk, parts: 1 },
  { ...idle(), name: volume, type: "lvm", fileSystem: "ext4" },
];
const lun = idle("lvm-pv-uuid-a", "wwn-0x1");
const unnamed = idle("lvm-pv-uuid-b");
const other = idle("lvm-pv-uuid-c", "wwn-0x2");

/** What follows from the last of several moments. */
function conclude(moments: Seen[], definition = cluster()) {
  let part: ReturnType<typeof sharedDisksPart> | undefined;
  for (const seen of moments) {
    const nodes = seen.map((disks, i) => ({
      definition: { name: names[i] },
      live: disks !== null,
      host: disks && { disks },
    }));
    const previous = part ? ({ sharedDisks: part.state } as ClusterState) : null;
    part = sharedDisksPart(definition, { nodes, chosen: null } as Evidence, { now: 0, previous });
  }
  const dataSets = part?.dataSets ?? [];
  const evict = (node: string, abandonData = false) => {
    const after = { ...definition, nodes: definition.nodes.filter(({ name }) => name !== node) };
    try {
      requireDataSafe(definition, after, { applications: { Data: { dataSets } } } as never, { abandonData });
      return dataSets.some((each) => hasOwnCopyOn(each, node)) ? "names the data" : "passes";
    } catch (thrown) {
      return toProblem(thrown).code;
    }
  };
  return { evict, gaps: part?.dataGaps, dataSets };
}

it.each<[string, ...Seen[]]>([
  ["offline", [[lun], []]],
  ["online, and has no WWN", [active(unnamed), []]],
  ["offline, and the other node has a disk of its own", [active(lun), [other]], [[lun], [other]]],
  ["offline, and the other node shares another disk", [[lun, ...active(other, "More-data")], [other]]],
])("the only node that sees a disk cannot be evicted while it is %s (L3)", (_, ...moments) => {
  const { evict, gaps } = conclude(moments);
  expect([evict("alpha"), evict("bravo"), gaps]).toEqual(["safety.last-copy-leaves", "passes", []]);
});

it.each<[string, ...Seen[]]>([
  ["no disk", [null, []]],
  ["only a disk of its own", [active(lun), [other]], [null, [other]], [null, [other]]],
])("a node that is down leaves only with consent if the other sees %s (L4)", (_, ...moments) => {
  const { evict } = conclude(moments);
  expect([evict("alpha"), evict("alpha", true)]).toEqual(["safety.copies-away", "names the data"]);
});

it("an offline disk that could be either of two is nobody's for certain (L3)", () => {
  expect(conclude([[[lun], [other]]]).evict("alpha")).toBe("safety.copies-unknown");
});

it.each<[string, ...Seen[]]>([
  ["offline", [[lun], [lun]]],
  ["offline, and the node is down", [null, [lun]]],
  ["offline, and has no WWN", [[unnamed], [unnamed]]],
  ["online, and has no WWN", [active(unnamed), [unnamed]]],
  ["offline beside an unused disk", [active(lun), [lun]], [[lun, other], [lun]]],
  ["offline, and the other node has not read it since it was empty", [[lun], [idle("wwn-0x1")]]],
])("a node can be evicted if another sees the disk, which is %s", (_, ...moments) => {
  expect(conclude(moments).evict("alpha")).toBe("passes");
});

it.each([
  { before: '<primitive id="Raid" class="ocf" provider="heartbeat" type="Raid1"/>' },
  { constraints: '<rsc_order id="after" first="Mirror" first-action="promote" then="Data"/>' },
  {
    constraints:
      '<rsc_order id="after"><resource_set id="all"><resource_ref id="Mirror"/><resource_ref id="Data"/></resource_set></rsc_order>',
  },
])("a disk that another resource provides need not be seen on a standby node", (parts) => {
  for (const disks of [active(unnamed), [unnamed]])
    expect(conclude([[disks, []]], cluster(parts)).evict("alpha")).toBe("passes");
});

it("a disk that a standby only may get later is not known to be protected (L3)", () => {
  const raid = cluster({ before: '<primitive id="Raid" class="ocf" provider="heartbeat" type="Raid1"/>' });
  expect(conclude([[[unnamed], []]], raid).dataSets[0]?.isProtected).toBeNull();
  expect(conclude([[[lun], [lun]]]).dataSets[0]?.isProtected).toBeUndefined();
});
