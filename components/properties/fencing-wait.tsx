"use client";
import { useTranslations } from "use-intl";
import { applicationWith } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

interface Props {
  cluster: ClusterState;
  group: string;
  waits: boolean;
  onChange: (waits: boolean) => void;
}

/** Whether a group's failover waits for fencing. The console's safety check knows more obstacles than these. */
export function FencingWait({ cluster, group, waits, onChange }: Props) {
  const t = useTranslations("properties.fencingWait");
  const application = applicationWith(cluster.applications, group);
  const hasData = Boolean(application?.dataSets.length || application?.otherMounts);
  const isPair = Object.keys(cluster.nodes).length === 2 && !cluster.witness;
  const obstacle = (hasData && t("hasData")) || (isPair && t("noMajority"));
  return (
    <fieldset className="flex flex-col gap-1" aria-describedby="fencing-wait-hint">
      <legend className="mb-1 font-medium">{t("title")}</legend>
      {[true, false].map((choice) => (
        <label key={String(choice)} className="flex items-center gap-2">
          <input
            type="radio"
            name="fencing-wait"
            checked={waits === choice}
            disabled={!choice && Boolean(obstacle)}
            onChange={() => onChange(choice)}
          />
          {t(choice ? "after" : "atOnce")}
        </label>
      ))}
      <p id="fencing-wait-hint" className="text-ink-soft text-xs">
        {obstacle || t("hint")}
      </p>
    </fieldset>
  );
}
