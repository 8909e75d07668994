import { expect, it } from "vitest";
import { HangingDisks } from "@/features/storage/replicated-disks/agent/hanging-disks";

const stuck = {
  role: "Primary",
  suspended: "no",
  read: 5,
  written: 7,
  pending: 1,
  peer: "UpToDate",
  sent: 0,
};
type Look = Partial<typeof stuck>;

function events(look: Look): string {
  const { role, suspended, read, written, pending, peer, sent } = { ...stuck, ...look };
  return `exists resource name:r0 role:${role} suspended:${suspended} write-ordering:flush
exists connection name:r0 connection:Connected role:Secondary congested:no
exists device name:r0 volume:0 minor:0 disk:UpToDate size:1048508 read:${read} written:${written} al-writes:70 bm-writes:0 upper-pending:1 lower-pending:${pending} al-suspended:no blocked:no
exists peer-device name:r0 volume:0 replication:Established peer-disk:${peer} resync-suspended:no received:0 sent:668 out-of-sync:0 pending:${sent} unacked:0
exists -
`;
}

/** The looks are 50 s apart. */
function failuresOf(...looks: Look[]): string[][] {
  const disks = new HangingDisks();
  return looks.map((look, index) => disks.read(events(look), index * 50));
}

it("a disk that finishes no request for 150 s fails over", () => {
  expect(failuresOf({}, {}, {}, {})).toEqual([[], [], [], ["r0"]]);
});

it.each<[string, Look]>([
  ["a finished write", { written: 8 }],
  ["a finished read", { read: 6 }],
  ["an idle disk", { pending: 0 }],
  ["DRBD's wait for fencing", { suspended: "fencing" }],
  ["a write that waits for the peer", { sent: 3 }],
  ["a demotion", { role: "Secondary" }],
])("%s starts the time again", (_cause, look) => {
  expect(failuresOf({}, look, {}, {}, {}, {})).toEqual([[], [], [], [], [], ["r0"]]);
});

it("the only current copy stays until the standby is current", () => {
  expect(failuresOf({}, {}, {}, { peer: "Inconsistent" }, {})).toEqual([[], [], [], [], ["r0"]]);
});
