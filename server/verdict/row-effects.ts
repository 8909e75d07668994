import type { AttentionKind } from "@/protocol/attention";
import type { Trouble } from "@/server/attention/situation";

/**
 * What a row does to the verdict. `in-state`: the verdict reads the same fact from the state. `no-as-standby`: the row's node
 * could not take over, but could be taken over from.
 */
export type Effect = "no" | "no-as-standby" | "unknown" | "in-state" | "none";

const unlessNotice = ({ level }: Trouble): Effect => (level === "notice" ? "none" : "no");

/**
 * Every kind of row declares its effect here. A row affects its `applications`, or else all. It affects the nodes in `standbys`
 * or `lacks`, or the node that it is about, or else all. If the owner is among these nodes, it affects every standby.
 */
export const rowEffects: Record<AttentionKind, Effect | ((row: Trouble) => Effect)> = {
  "access-denied": unlessNotice,
  "address-taken": "no",
  "agent-not-understood": "in-state",
  "agent-silent": "in-state",
  "backup-not-running": "none",
  "backup-overdue": "none",
  "backup-unencrypted": "none",
  "channel-failing": "none",
  "check-warns": "none",
  "clock-wrong": "none",
  "cloud-access": "unknown",
  "cloud-address": "no",
  "cloud-disk": "none",
  "cloud-maintenance": "none",
  "cloud-witness": "none",
  "cluster-silent": "in-state",
  "cluster-stopped": "no",
  "cluster-unknown": "unknown",
  "console-certificate": "none",
  "console-overloaded": "none",
  "creation-failed": "no",
  "data-disk-full": "none",
  "data-unsafe": "no",
  "database-hazard": "none",
  "database-log-large": "none",
  "database-not-protected": "no",
  "disk-file": unlessNotice,
  "disk-filling": "none",
  "disk-full": "no-as-standby",
  "disk-not-protected": "no",
  "disk-settings": "none",
  "disk-unfinished": "none",
  "disk-unreachable": "in-state",
  "disk-witness-lost": "no",
  // The console judges the saved rules, and Pacemaker has others.
  drift: "unknown",
  "failing-over": "in-state",
  failover: "none",
  "farm-degraded": "no",
  "farm-pages-differ": "no",
  "fence-delay-short": "none",
  "fence-device-failed": "in-state",
  "fence-device-untested": "in-state",
  "fencing-off": "no",
  "files-differ": "no",
  "folder-asks": "no",
  "folder-behind": "no",
  "folder-conflicts": "none",
  "folder-waits": "no",
  "group-down": "no",
  "group-no-standby": "in-state",
  "group-partial": "in-state",
  "group-stuck": "no",
  "half-restored": "no",
  maintenance: "no",
  "maintenance-window": "none",
  // At the level down, clients cannot reach the owner and the group has not left it.
  "network-down": ({ level }) => (level === "down" ? "no" : "in-state"),
  "network-name": "no",
  "no-capacity": ({ about }) => (about.kind === "group" ? "no" : "none"),
  "node-down": "in-state",
  "node-not-fenced": "in-state",
  "node-unfenceable": "in-state",
  "outdated-settings": ({ about }) => (about.kind === "cluster" ? "none" : "no"),
  partitioned: "no",
  "port-closed": "no",
  "port-unsaved": "none",
  "protection-unfinished": "no",
  "quorum-lost": "no",
  "remote-site-behind": "none",
  "resource-blocked": "no",
  "schedule-failed": "none",
  "scheduled-move": "none",
  "schedules-dropped": "none",
  // Only the console's own network may be at fault.
  "service-silent": "unknown",
  "snapshots-at-risk": "none",
  "standby-differs": "no",
  "standby-overload": "no",
  "standby-unchecked": "unknown",
  "starts-at-boot": "none",
  "timeout-too-short": "none",
  "timing-unfit": "none",
  "watchdog-unsafe": "no",
  "witness-lost": "in-state",
  "witness-low-priority": "no",
  "witness-too-fast": "no",
};

export function effectOf(row: Trouble): Effect {
  const effect = rowEffects[row.kind];
  return typeof effect === "function" ? effect(row) : effect;
}
