"use client";
import { useQueries } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { type FenceDisks, fencesByDisk } from "@/features/storage/disks/model/claims";
import type { ClusterState } from "@/protocol/console-state";

/** The disks of fence devices: their settings are not in the live state. One that has not answered is missing. */
export function useFenceDisks({ id, epoch, fencing }: ClusterState): FenceDisks {
  const devices = Object.values(fencing.devices).filter(fencesByDisk);
  return useQueries({
    queries: devices.map(({ name }) => ({
      queryKey: ["fence-disks", id, epoch, name],
      queryFn: () => callApi("getFenceDevice", { params: { id, name } }),
    })),
    combine: disksIn,
  });
}

/** Outside the hook, so that the same answers are the same object. */
const disksIn = (
  answers: readonly { data?: { properties: { name: string; parameters: Record<string, string> } } }[],
): FenceDisks =>
  Object.fromEntries(
    answers.flatMap(({ data }) =>
      data ? [[data.properties.name, data.properties.parameters.devices ?? ""]] : [],
    ),
  );
