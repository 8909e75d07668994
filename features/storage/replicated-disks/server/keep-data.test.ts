import { expect, it } from "vitest";
import { keepData } from "@/features/storage/replicated-disks/server/keep-data";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { ids, partsWith, runWith } from "@/features/storage/testing/operation";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const resource = "Data-Copy";

interface Scene {
  /** Where Pacemaker uses the disk. */
  promotedOn?: string[];
  answering?: string[];
  fails?: string;
  diskState?: string;
  endsWithResync?: boolean;
  /** The node that serves the disk to logged-in clients. */
  clientsOn?: string;
}

/** Keeps the data of beta while the constraint names alpha. */
async function keep({
  promotedOn = [],
  answering = ["beta"],
  fails,
  diskState = "old-only",
  endsWithResync = true,
  clientsOn,
}: Scene) {
  const tasks: string[] = [];
  let allowed = "alpha";
  const run = runWith((hostname, type, { node }: { node?: string }) => {
    if (type === "host.report") return { hostname };
    tasks.push(`${type.slice("drbd.".length)} ${node ?? ""}`.trim());
    if (type === fails) throw new Error("refused");
    const before = allowed;
    allowed = node ?? allowed;
    return { before, endsWithResync };
  });
  const copies = answering.map((node) => ({ node, inUse: promotedOn.includes(node) }));
  const state = {
    replicatedDisks: [{ name: resource, state: diskState, copies }],
    resources: { [resource]: { promotedOn }, "Data-Files": { owner: clientsOn } },
  };
  const problem = await keepData(
    run,
    { ...ids, type: "replicated-disk.keep-data", resource, node: "beta", reason: "", snapshot: true },
    partsWith(withDisk(), { stateOf: () => state }),
    ({ services }, _, report) => {
      if (services.includes("Data-Files") && clientsOn && report?.hostname === clientsOn)
        throw problemError({ code: "target.in-use", params: { resource: "Target", initiators: "client" } });
    },
  ).then(() => null, toProblem);
  return { code: problem?.code, tasks };
}

const split = { promotedOn: ["alpha"], answering: ["alpha", "beta"] };

it("old data is not put to use while the cluster uses the newer data of a node whose agent is silent", async () => {
  expect(await keep({ promotedOn: ["alpha"] })).toEqual({ code: "disk.other-in-use", tasks: [] });
});

it("a disk whose state is unknown is not said to be free of conflicts (L3)", async () => {
  for (const diskState of ["unknown", "alone"])
    expect(await keep({ diskState })).toEqual({ code: "disk.state-unknown", tasks: [] });
  expect(await keep({ diskState: "protected" })).toEqual({ code: "disk.nothing-to-choose", tasks: [] });
});

it("choosing old data lifts its bar, and bars the other node", async () => {
  expect((await keep({})).tasks).toEqual(["allow-only beta", "keep-data"]);
});

it("the constraint does not stay where no handler of DRBD would remove it", async () => {
  expect((await keep({ endsWithResync: false })).tasks.at(-1)).toBe("allow-all");
});

it("the copy in use is demoted and set aside before it is overwritten (L4)", async () => {
  expect((await keep(split)).tasks).toEqual([
    "allow-only (none)",
    "wait-unused",
    "snapshot-copy",
    "allow-only beta",
    "keep-data",
    "discard-data",
  ]);
});

it("the copy in use serves again if its snapshot fails", async () => {
  expect((await keep({ ...split, fails: "drbd.snapshot-copy" })).tasks.slice(2)).toEqual([
    "snapshot-copy",
    "allow-only alpha",
  ]);
});

it("the data is not swapped under the clients of the copy in use", async () => {
  expect(await keep({ ...split, clientsOn: "alpha" })).toEqual({ code: "target.in-use", tasks: [] });
});

it("the clients of the kept copy stay logged in, also if the other copy is primary too", async () => {
  for (const promotedOn of [["beta"], ["alpha", "beta"]])
    expect((await keep({ ...split, promotedOn, clientsOn: "beta" })).code).toBeUndefined();
});
