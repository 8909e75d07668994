"use client";
import { useTranslations } from "use-intl";
import { useStateText } from "@/features/storage/replicated-disks/ui/use-state-text";
import type { ClusterState } from "@/protocol/console-state";

/** In a line each: whether the data of the cluster's replicated disks is on two nodes. */
export function ReplicatedDiskLines({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("replicatedDisks");
  const stateText = useStateText();
  return cluster.replicatedDisks.map((disk) => (
    <p key={disk.drbd} data-replicated-disk={disk.state} className="px-4 pt-1 text-ink-soft text-xs">
      {t("line", { name: disk.name, state: stateText(disk) })}
    </p>
  ));
}
