"use client";
import { useTranslations } from "use-intl";
import { StateBadge } from "@/components/state/state-badge";
import type { ClusterState } from "@/protocol/console-state";

/** Whether the nodes' watchdogs are armed, as the nodes report it. */
export function WatchdogLine({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("watchdog.line");
  const { watchdog, enabled } = cluster.fencing;
  if (!watchdog || enabled === false) return null;
  const { seconds, without, unknown, untested } = watchdog;
  const state = without.length > 0 ? "unreachable" : unknown.length > 0 ? "unknown" : "up";
  const nodes = (without.length > 0 ? without : unknown).join(", ");
  return (
    <p data-watchdog={state} className="flex flex-wrap items-center gap-2 px-4 pt-1 text-ink-soft text-xs">
      {t("name")}
      <StateBadge kind="witness" state={state} label={t(state, { nodes })} />
      {seconds === null ? null : t("wait", { seconds })}
      {untested ? <span className="text-ink">{t("untested", { nodes: untested.join(", ") })}</span> : null}
    </p>
  );
}
