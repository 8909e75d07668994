import { describe, expect, it } from "vitest";
import { withoutResource } from "@/compiler/editing/deletion";
import { replicatedDiskClaims } from "@/features/storage/replicated-disks/compiler/disk-claims";
import { defaultSettings } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { replicatedDiskLifecycle } from "@/features/storage/replicated-disks/server/lifecycle";
import { replaceDisk } from "@/features/storage/replicated-disks/server/replace-disk";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { ids, partsWith, problemOf, runWith } from "@/features/storage/testing/operation";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import { ALPHA, BETA } from "@/server/clusters/sample-reports";
import type { LifecycleEvents } from "@/server/operations/engine/lifecycle";

const before = withDisk();
const device = "/dev/sdb";
const [network, otherNetwork] = before.networks;
const copies = (network?.interfaces ?? []).map(({ node, address }) => ({ hostname: node, device, address }));

interface Scene {
  beta?: string;
  withFile?: string[];
  off?: string;
  /** What each node says of its copy. */
  inspected?: Record<string, object>;
  /** The nodes whose copies have the record of an unfinished rollback. */
  halfRestored?: string[];
  /** The node on which DRBD cannot stop. */
  inUse?: string;
}

function setUp({
  beta = "current",
  withFile = ["alpha", "beta"],
  off,
  inspected,
  halfRestored = [],
  inUse,
}: Scene) {
  const tasks: Record<string, object> = {};
  const answer = (node: string, type: string, input: object) => {
    if (type !== "drbd.inspect" && node === inUse)
      throw problemError({ code: "disk.in-use", params: { drbd: "Data" } });
    if (type !== "drbd.inspect") return Object.assign(tasks, { [`${type} ${node}`]: input });
    if (!withFile.includes(node))
      throw problemError({ code: "disk.made-by-others", params: { drbd: "Data" } });
    const layout = { minor: 0, port: 7789, copies };
    return { device, settings: defaultSettings, inUse: node === "alpha", layout, ...inspected?.[node] };
  };
  const standings = [
    { place: "alpha", standing: "newest" },
    { place: "beta", standing: beta },
  ];
  const dataSets = [{ kind: "replicated-disk", resource: "Data-Copy", copies: standings }];
  const stores = halfRestored.map((node) => ({ node, rollback: { snapshot: "daily" } }));
  const state = {
    applications: { Data: { dataSets } },
    replicatedDisks: [],
    resources: {},
    snapshotDisks: [{ resource: "Data-Files", stores }],
  };
  return { tasks, parts: partsWith(before, { stateOf: () => state }), run: runWith(answer, { away: off }) };
}

/** Runs both halves of a hook. Returns the tasks that change something, or the code of the refusal. */
async function hook<Name extends keyof LifecycleEvents>(name: Name, event: object, scene: Scene = {}) {
  const { run, parts, tasks } = setUp(scene);
  const whole = { clusterId: ALPHA, before, after: before, ...event } as LifecycleEvents[Name];
  try {
    await (await prepareApplications(run, parts, name, whole, [replicatedDiskLifecycle]))();
    return tasks;
  } catch (thrown) {
    expect(tasks).toEqual({});
    return toProblem(thrown).code;
  }
}

describe("a deleted disk", () => {
  const deletion = (definition = before, eraseData = false) => ({
    before: definition,
    claim: replicatedDiskClaims(definition)[0],
    eraseData,
  });
  const released = (beta?: string, alpha?: string) => ({
    "drbd.stop-copy alpha": { drbd: "Data" },
    "drbd.stop-copy beta": { drbd: "Data" },
    "drbd.release-copy alpha": { drbd: "Data", device, data: alpha },
    "drbd.release-copy beta": { drbd: "Data", device, data: beta },
  });

  it.each(["behind", "copying", "unknown"])("leaves a copy that is %s marked as old (L4)", async (beta) => {
    expect(await hook("deleteApplication", deletion(), { beta })).toEqual(released("old"));
    expect(await hook("destroy", {}, { beta })).toEqual(released("old"));
  });

  it("erases no copy while another one is in use", async () => {
    const { run, parts, tasks } = setUp({ inUse: "alpha" });
    const event = {
      clusterId: ALPHA,
      after: before,
      ...deletion(before, true),
    } as LifecycleEvents["deleteApplication"];
    const finish = await prepareApplications(run, parts, "deleteApplication", event, [
      replicatedDiskLifecycle,
    ]);
    await expect(finish()).rejects.toThrow(/in use/);
    expect(Object.keys(tasks)).toEqual(["drbd.stop-copy beta"]);
  });

  it("leaves both copies marked as old while it is half restored (L4)", async () => {
    const scene = { halfRestored: ["alpha"] };
    expect(await hook("deleteApplication", deletion(), scene)).toEqual(released("old", "old"));
    expect(await hook("destroy", {}, scene)).toEqual(released("old", "old"));
  });

  it("keeps its good copy if only an old one has the record of a rollback", async () => {
    const scene = { beta: "behind", halfRestored: ["beta"] };
    expect(await hook("deleteApplication", deletion(), scene)).toEqual(released("old"));
  });

  it("is released even if an earlier release deleted its group", async () => {
    expect(await hook("deleteApplication", deletion(withoutResource(before, "Data")))).toEqual(released());
  });

  it("is erased on request, on all nodes or on none", async () => {
    expect(await hook("deleteApplication", deletion(before, true))).toEqual(released("erase", "erase"));
    expect(await hook("deleteApplication", deletion(before, true), { off: "beta" })).toBe("disk.node-away");
  });

  it("is not touched if other tools set it up", async () => {
    expect(await hook("deleteApplication", deletion(before, true), { withFile: [] })).toEqual({});
  });
});

it("a new machine gets packages and DRBD's file, which names none of its disks yet (L5)", async () => {
  const event = { node: { name: "beta", serverId: BETA }, isNewMachine: true };
  expect(await hook("replaceServer", event, { withFile: ["alpha"] })).toMatchObject({
    "packages.install beta": { packages: ["drbd-utils", "psmisc", "e2fsprogs"] },
    "drbd.prepare-copy beta": { copies: [copies[0], { ...copies[1], device: "/dev/understudy/no-disk" }] },
  });
});

it("a new machine gets the fast resync of the other copy", async () => {
  const event = { node: { name: "beta", serverId: BETA }, isNewMachine: true };
  const settings = { ...defaultSettings, fastResync: true };
  const scene = { withFile: ["alpha"], inspected: { alpha: { settings } } };
  expect(await hook("replaceServer", event, scene)).toMatchObject({ "drbd.prepare-copy beta": { settings } });
});

it("a changed address of the replication network reaches both files, or is refused (L5)", async () => {
  const address = "198.51.100.7";
  const moved = (name: string | undefined): Definition => ({
    ...before,
    networks: before.networks.map((each) => ({
      ...each,
      interfaces: each.interfaces.map((entry) =>
        each.name === name && entry.node === "beta" ? { ...entry, address } : entry,
      ),
    })),
  });
  const input = { drbd: "Data", copies: [copies[0], { ...copies[1], address }] };
  const after = moved(network?.name);
  expect(await hook("changeAddresses", { after })).toMatchObject({
    "drbd.set-copies beta": input,
    "drbd.set-copies alpha": input,
  });
  expect(await hook("changeAddresses", { after }, { off: "beta" })).toBe("disk.address-needs-node");
  expect(await hook("changeAddresses", { after: moved(otherNetwork?.name) })).toEqual({});
});

/** Replaces the disk of alpha. Beta has a usable copy. */
async function replace(alpha: object, isBetaInUse = true) {
  const beta = { usable: true, bytes: 1e9, inUse: isBetaInUse };
  const { run, parts, tasks } = setUp({ inspected: { alpha, beta } });
  const request = {
    ...ids,
    type: "replicated-disk.replace",
    resource: "Data-Copy",
    node: "alpha",
    device,
  } as const;
  const requireUnused = async () => {};
  const problem = await problemOf(replaceDisk(run, request, parts, () => null, requireUnused));
  return { code: problem?.code, tasks };
}

const stopped = { isUp: false, inUse: false, deviceBytes: 1e9 };

it.each([
  ["from a copy that only calls itself up to date", "disk.no-source", stopped, false],
  ["while it is merely drained", "disk.not-known-failed", stopped, true],
  ["while it is healthy, and is refused at once", "disk.not-failed", { isUp: true, usable: true }, true],
])("a node's disk is not replaced %s (L2)", async (_, code, alpha, isBetaInUse) => {
  expect(await replace(alpha, isBetaInUse)).toEqual({ code, tasks: {} });
});

it("a start that fails while the disk is replaced is tried again", async () => {
  const { code, tasks } = await replace({ isUp: true, inUse: false });
  expect([code, tasks["failures.clean beta"]]).toEqual([undefined, { resource: "Data-Copy", node: "alpha" }]);
});
