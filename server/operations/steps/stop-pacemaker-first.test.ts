import { expect, it, vi } from "vitest";
import type { HostReport } from "@/protocol/host-report";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { stopPacemakerFirst } from "@/server/operations/steps/stop-pacemaker-first";
import { runWith } from "@/server/operations/testing/operation-scene";

it("Pacemaker stops first wherever SBD runs without a disk, even if the definition does not know of it", async () => {
  const runTask = vi.fn(async () => ({}));
  const { nodes } = sampleDefinition;
  const stop = (active: boolean) => {
    const hostOf = () => ({ sbd: { active, disks: [] } }) as unknown as HostReport;
    return stopPacemakerFirst(runWith(runTask), { hostOf }, sampleDefinition, nodes, 60);
  };
  await stop(false);
  expect(runTask).not.toHaveBeenCalled();
  await stop(true);
  expect(runTask).toHaveBeenCalledTimes(nodes.length);
});
