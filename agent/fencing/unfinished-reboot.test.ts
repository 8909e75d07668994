import { expect, it, vi } from "vitest";
import { RETRY_MS, UnfinishedReboot, VALID_MS } from "@/agent/fencing/unfinished-reboot";
import { temporaryFolder } from "@/agent/testing/files";
import type { ClusterView } from "@/protocol/cluster-view";
import { sampleView } from "@/server/clusters/sample-reports";

type Request = NonNullable<ClusterView["pacemaker"]>["fencing"][number];
const byPacemaker: Request = {
  target: "beta",
  action: "reboot",
  status: "pending",
  client: "pacemaker-controld.379",
  delegate: null,
  at: null,
  reason: null,
};
const byPerson: Request = { ...byPacemaker, action: "off", client: "stonith_admin.812" };

function view(quorate: boolean, fencing: Request[], members = [1]): ClusterView {
  const { membership, pacemaker, ...alpha } = sampleView(1);
  return {
    ...alpha,
    membership: membership && { ...membership, quorate, members },
    pacemaker: pacemaker && { ...pacemaker, fencing },
  };
}
const rebooting = view(true, [byPacemaker]);
const alone = view(false, []);

/** The agent after a power cut that followed these views. */
async function restartedAfter(views: ClusterView[]) {
  const note = `${temporaryFolder()}/note`;
  const switchOn = vi.fn(async (_node: string) => {});
  const start = () => new UnfinishedReboot(note, switchOn);
  const before = start();
  for (const each of views) await before.follow(each, 0);
  return { reboot: start(), switchOn };
}

it("a node that lost power while it rebooted the other switches it on, and retries until the device answers", async () => {
  const { reboot, switchOn } = await restartedAfter([rebooting]);
  switchOn.mockRejectedValueOnce(new Error("no answer"));
  await expect(reboot.follow(alone, 0)).rejects.toThrow("no answer");
  await reboot.follow(alone, RETRY_MS - 1);
  expect(switchOn).toHaveBeenCalledTimes(1);
  await reboot.follow(alone, RETRY_MS);
  await reboot.follow(alone, 3 * RETRY_MS);
  expect(switchOn.mock.calls).toEqual([["beta"], ["beta"]]);
});

it.each([
  ["it was shut down", [view(true, [])], alone, 0],
  ["a person switched it off", [rebooting, view(true, [byPacemaker, byPerson])], alone, 0],
  ["the cluster's fencing action is off", [view(true, [{ ...byPacemaker, action: "off" }])], alone, 0],
  ["its fencing was finished", [rebooting, view(true, [{ ...byPacemaker, status: "success" }])], alone, 0],
  ["it has joined since", [rebooting, view(true, [], [1, 2])], alone, 0],
  [
    "a person has confirmed that it is off",
    [rebooting],
    view(false, [{ ...byPerson, status: "success" }]),
    0,
  ],
  ["the fencing was long ago", [rebooting], alone, VALID_MS + 1],
])("the other node stays off if %s", async (_, before, after, now) => {
  const { reboot, switchOn } = await restartedAfter(before);
  await reboot.follow(after, now);
  expect(switchOn).not.toHaveBeenCalled();
});
