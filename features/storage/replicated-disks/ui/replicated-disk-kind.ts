import { HardDrive } from "lucide-react";
import type { DataKind } from "@/components/data-sets/data-kind";

export const replicatedDiskKind: DataKind = {
  icon: HardDrive,
  link({ replicatedDisks }, resource) {
    const details = replicatedDisks.find(({ name }) => name === resource)?.details;
    if (!details) return undefined;
    const { asynchronous, progress } = details;
    return {
      mode: asynchronous ? "asynchronous" : "synchronous",
      lagSeconds: asynchronous?.inFlight?.seconds,
      percent: progress?.percent,
    };
  },
};
