import { beforeEach, describe, expect, it } from "vitest";
import {
  type Notes,
  type OtherNodesUse,
  SplitBrainGuard,
} from "@/features/storage/replicated-disks/agent/split-brain-guard";

const splitBrain = "call helper name:r0 peer-node-id:0 conn-name:bravo helper:initial-split-brain";
const primary = "change resource name:r0 role:Primary";
const secondary = "change resource name:r0 role:Secondary";
const comparing = "change connection name:r0 peer-node-id:0 connection:Connected role:Unknown";
const connected = "change peer-device name:r0 peer-node-id:0 volume:0 replication:SyncTarget";

let others: OtherNodesUse;
let isRefused: boolean;
let saved: Notes;
let outdated: string[];
beforeEach(() => {
  others = "not-used";
  isRefused = false;
  saved = {};
  outdated = [];
});

/** A guard that starts with the saved notes, reads these lines, and has time to check the copies. */
async function guardReads(...lines: string[]): Promise<SplitBrainGuard> {
  const guard = new SplitBrainGuard(
    {
      askOtherNodes: async () => others,
      async outdate(resource) {
        if (isRefused) return false;
        outdated.push(resource);
        return true;
      },
      async save(notes) {
        saved = structuredClone(notes);
      },
    },
    structuredClone(saved),
  );
  for (const line of lines) await guard.read(line);
  await guard.retry();
  return guard;
}

describe("after both copies were changed", () => {
  it("the copy that is not in use is outdated", async () => {
    others = "used";
    await guardReads("exists resource name:r0 role:Secondary suspended:no", "exists -", splitBrain);
    expect(outdated).toEqual(["r0"]);
  });

  it("the copy in use stays valid, also when its node stops using it or restarts", async () => {
    await guardReads(primary, splitBrain, secondary);
    await guardReads("exists resource name:r0 role:Secondary", comparing, splitBrain);
    expect(outdated).toEqual([]);
  });

  it("the copy that was in use is outdated once another node uses its own", async () => {
    const guard = await guardReads(primary, splitBrain);
    await guard.read(secondary);
    expect(outdated).toEqual([]);
    others = "used";
    await guard.retry();
    expect(outdated).toEqual(["r0"]);
  });

  it("no copy is used by itself where none was in use", async () => {
    await guardReads(secondary, splitBrain);
    expect(outdated).toEqual(["r0"]);
  });

  it("it tries again while Pacemaker does not answer, and while DRBD refuses", async () => {
    others = "unknown";
    const guard = await guardReads(secondary, splitBrain);
    others = "used";
    isRefused = true;
    await guard.retry();
    expect(outdated).toEqual([]);
    isRefused = false;
    await guard.retry();
    await guard.retry();
    expect(outdated).toEqual(["r0"]);
  });

  it("a disk outside the cluster is left alone: nobody uses it by itself", async () => {
    others = "unmanaged";
    await (await guardReads(secondary, splitBrain)).retry();
    expect(outdated).toEqual([]);
  });

  it("nothing is outdated if the copies connect, because DRBD or an administrator resolved it", async () => {
    others = "used";
    const guard = await guardReads(secondary, splitBrain, connected);
    expect(saved).toEqual({});
    await guard.read(primary);
    await guard.read(secondary);
    await guard.retry();
    expect(outdated).toEqual([]);
  });
});

it("a lost connection alone outdates nothing: the other node may have crashed", async () => {
  await guardReads(secondary, "change connection name:r0 conn-name:bravo connection:Connecting role:Unknown");
  expect(outdated).toEqual([]);
});
