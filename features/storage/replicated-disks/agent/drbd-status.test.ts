import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import {
  parseDrbdStatus,
  parseGeneration,
  parseWrittenAlone,
} from "@/features/storage/replicated-disks/agent/drbd-status";

const recorded = (name: string) =>
  parseDrbdStatus(readFileSync(fileURLToPath(new URL(`recorded/${name}.txt`, import.meta.url)), "utf8"));
const r0 = { resource: "r0", volume: 0, minor: "0" };

describe("output of DRBD 8.4", () => {
  it("while both servers had all data", () => {
    const peer = { connection: "Connected", replication: "Established", disk: "UpToDate", behindKib: 0 };
    expect(recorded("protected-alpha")).toEqual([
      { ...r0, role: "Primary", disk: "UpToDate", peers: [peer] },
    ]);
    expect(recorded("protected-bravo")).toEqual([
      { ...r0, role: "Secondary", disk: "UpToDate", peers: [peer] },
    ]);
  });

  it("while the other server was away, and while it got what it had missed", () => {
    expect(recorded("alone-alpha")[0]?.peers).toEqual([
      { connection: "Connecting", replication: "Off", disk: "DUnknown", behindKib: 61_468 },
    ]);
    expect(recorded("copying-alpha")[0]?.peers).toEqual([
      { connection: "Connected", replication: "SyncSource", disk: "Inconsistent", behindKib: 48_288 },
    ]);
    expect(recorded("copying-bravo")[0]).toMatchObject({
      disk: "Inconsistent",
      peers: [{ replication: "SyncTarget", disk: "UpToDate", behindKib: 33_460 }],
    });
  });

  it("after both were written separately: nothing of the other", () => {
    for (const [node, role] of [
      ["alpha", "Primary"],
      ["bravo", "Secondary"],
    ])
      expect(recorded(`both-changed-${node}`)).toEqual([{ ...r0, role, disk: "UpToDate", peers: [] }]);
  });
});

it("several resources, volumes and peers of DRBD 9 keep their own values", () => {
  const status = `web role:Secondary suspended:no
  volume:0 minor:4 disk:UpToDate
  volume:1 minor:5 disk:Diskless
  bravo node-id:1 connection:Connected role:Primary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
        received:0 sent:0 out-of-sync:0 pending:0 unacked:0
    volume:1 replication:Established peer-disk:UpToDate resync-suspended:no
        received:0 sent:0 out-of-sync:7 pending:0 unacked:0
  charlie node-id:2 connection:Connecting

mail role:Primary suspended:no
  volume:0 minor:9 disk:UpToDate
`;
  const told = parseDrbdStatus(status);
  expect(told.map(({ resource, volume, minor, disk }) => [resource, volume, minor, disk])).toEqual([
    ["web", 0, "4", "UpToDate"],
    ["web", 1, "5", "Diskless"],
    ["mail", 0, "9", "UpToDate"],
  ]);
  expect(told.map(({ peers }) => peers.map(({ behindKib }) => behindKib))).toEqual([[0], [7], []]);
});

it("no resource is up, or none is set up", () => {
  expect(parseDrbdStatus("")).toEqual([]);
  expect(parseDrbdStatus("# No currently configured DRBD found.\n")).toEqual([]);
});

it("a generation is the same on both servers, regardless of which one wrote it", () => {
  const alpha = "BEF8BAB7670A2FCB:96C9E1457C6F495B:F63A8E16CCD9FABB:F6398E16CCD9FABB:1:1:1:0:0:0:0\n";
  const bravo = "A5FC1575E7C9BD48:96C9E1457C6F495A:F63A8E16CCD9FABA:F6398E16CCD9FABB:1:1:0:0:0:0:0\n";
  expect(parseGeneration(alpha)?.before).toBe(parseGeneration(bravo)?.before);
  expect(parseGeneration(alpha)?.current).not.toBe(parseGeneration(bravo)?.current);
  expect(parseGeneration("drbdsetup: invalid")).toBeNull();
});

it("what was written without a peer is read of the right volume", () => {
  const text = `version: 8.4.11 (api:1/proto:86-101)
srcversion: 211FB288A383ED945B83420
 0: cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate C r-----
    ns:0 nr:0 dw:0 dr:0 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0

10: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----
    ns:0 nr:0 dw:61468 dr:2100 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:12288
`;
  expect(["0", "10", "1"].map((minor) => parseWrittenAlone(text, minor))).toEqual([0, 12_288, null]);
});
