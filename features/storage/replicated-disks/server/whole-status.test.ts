import { expect, it } from "vitest";
import { parseDrbdStatus } from "@/features/storage/replicated-disks/agent/drbd-status";
import { isApart } from "@/features/storage/replicated-disks/agent/volumes";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { diskNotProtected } from "@/features/storage/replicated-disks/server/disk-not-protected";
import { replicatedDisksPart } from "@/features/storage/replicated-disks/server/replicated-disk-state";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { Situation } from "@/server/attention/situation";
import type { Evidence } from "@/server/clusters/evidence";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import type { Moment } from "@/server/clusters/state-parts";

// Not recorded: these follow the functions that print the status in drbd-utils 9.22 (drbdsetup.c).
const suspended = `data role:Primary suspended:user
  volume:0 minor:1 disk:UpToDate blocked:upper
  peer connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
`;
const standAlone = `data node-id:0 role:Primary suspended:no
  volume:0 minor:1 disk:UpToDate quorum:yes blocked:no
  bravo node-id:1 connection:StandAlone role:Unknown congested:no
    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no
`;
const tiebreaker = `data node-id:0 role:Primary suspended:no
  volume:0 minor:1 disk:UpToDate quorum:yes blocked:no
  bravo node-id:1 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
  charlie node-id:2 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:Diskless peer-client:yes resync-suspended:no
`;
const thirdOld = `data node-id:0 role:Primary suspended:no
  volume:0 minor:1 disk:UpToDate quorum:yes blocked:no
  bravo node-id:1 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
  charlie node-id:2 connection:Connecting role:Unknown congested:no
    volume:0 replication:Off peer-disk:Outdated resync-suspended:no
`;
const client = `data node-id:2 role:Secondary suspended:no
  volume:0 minor:1 disk:Diskless client:yes backing_dev:none quorum:yes
`;

/** From each node's status. null: its agent is silent. */
function conclude(statuses: Record<string, string | null>, moment?: Moment) {
  const nodes = Object.entries(statuses).map(([name, status]) => ({
    definition: { name },
    host: status && { hostname: name, drbd: parseDrbdStatus(status) },
  }));
  const definition = {
    ...withReplicatedDisk(sampleDefinition, { group: "data", minor: 1, mountPoint: "/srv/data" }),
    nodes: nodes.map((node) => node.definition),
  } as Definition;
  const { state, dataGaps, dataSets, impaired } = replicatedDisksPart(
    definition,
    { nodes, chosen: null } as unknown as Evidence,
    moment,
  );
  const [trouble] = diskNotProtected({
    cluster: { replicatedDisks: state, applications: {}, nodes: {}, resources: {} },
    definition,
  } as Situation);
  return {
    disks: state,
    state: state[0]?.state,
    barred: dataGaps?.filter(({ group }) => group === "data").map(({ node }) => node),
    standings: dataSets?.[0]?.copies.map(({ standing }) => standing),
    isDown: impaired?.some(({ group }) => group === "data") && trouble?.level === "down",
    said: trouble ? [trouble.phrase, ...trouble.causes].map(({ fallback }) => fallback).join(" ") : "",
  };
}

it.each([
  ["user", /A command suspended.*resume-io data/],
  ["fencing", /until the other node is fenced/],
  ["no-data,quorum", /no current copy.*quorum/],
])("writes that are suspended by %s take the group down, with the way to resume", (cause, advice) => {
  expect(conclude({ alpha: suspended.replace("user", cause), bravo: null })).toMatchObject({
    state: "suspended",
    isDown: true,
    said: expect.stringMatching(advice),
  });
});

it("the usual pause while a peer is fenced raises no alarm until it lasts", () => {
  const waiting = standAlone.replace("suspended:no", "suspended:fencing").replace("StandAlone", "Connecting");
  let { disks } = conclude({ alpha: standAlone, bravo: null });
  const states = [1000, 20_000, 40_000].map((now) => {
    ({ disks } = conclude(
      { alpha: waiting, bravo: null },
      { now, previous: { replicatedDisks: disks } as ClusterState },
    ));
    return disks[0]?.state;
  });
  expect(states).toEqual(["alone", "alone", "suspended"]);
});

it("a node without a disk on purpose is no failure, and bravo can take over", () => {
  for (const charlie of [client, null])
    expect(conclude({ alpha: tiebreaker, bravo: null, charlie })).toMatchObject({
      state: "protected",
      barred: ["charlie"],
      standings: ["newest", "current", "absent"],
      said: "",
    });
  expect(conclude({ alpha: tiebreaker, bravo: null })).toMatchObject({ state: "protected", barred: [] });
});

it("a connected tiebreaker is no second copy", () => {
  const alpha = tiebreaker
    .replace("Connected", "Connecting")
    .replace("peer-disk:UpToDate", "peer-disk:DUnknown");
  expect(conclude({ alpha, bravo: null }).state).toBe("alone");
});

it("a third copy that is cut off lacks the newest data", () => {
  expect(conclude({ alpha: thirdOld, bravo: null, charlie: null })).toMatchObject({
    barred: ["charlie"],
    standings: ["newest", "current", "behind"],
    said: "charlie lacks the newest data of data.",
  });
});

it("a peer that DRBD 9 has given up is disconnected, with the advice to connect", () => {
  expect(parseDrbdStatus(standAlone).map(isApart)).toEqual([true]);
  expect(conclude({ alpha: standAlone, bravo: null })).toMatchObject({
    state: "apart",
    said: expect.stringContaining("drbdadm connect data"),
    disks: [{ version9: { nodes: 2 } }],
  });
});

it("new space that is about to be copied is no difference between the copies", () => {
  const alpha = `${suspended.replace("user", "no").replace("Established", "WFBitMapS")}        out-of-sync:102400\n`;
  expect(conclude({ alpha, bravo: null }).state).toBe("copying");
});

it("values count also where DRBD wraps a long line", () => {
  const wrapped = standAlone
    .replace(" suspended:no", "\n    suspended:quorum")
    .replace(" connection:", "\n      connection:");
  expect(parseDrbdStatus(`${wrapped}        done:12.50 eta:nan\n`)).toMatchObject([
    {
      suspended: "quorum",
      peers: [{ connection: "StandAlone" }],
      progress: { percent: 12.5, secondsLeft: null },
    },
  ]);
});
