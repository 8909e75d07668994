"use client";
import { useLocale, useTranslations } from "use-intl";
import type { DataPanelProps } from "@/components/data-sets/data-kind";
import { dataTitle } from "@/components/data-sets/data-title";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge, type Tone } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { sizeText } from "@/components/ui/size-text";
import { VerbButton } from "@/components/verbs/verb-button";
import { isMadeHere } from "@/features/storage/replicated-disks/model/upkeep-offers";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";
import { undecidedStates } from "@/features/storage/replicated-disks/protocol";
import { useStateText } from "@/features/storage/replicated-disks/ui/use-state-text";

const verbs = [
  "replication-settings",
  "compare-copies",
  "repair-copies",
  "grow-disk",
  "replace-disk",
] as const;

/** Each replicated disk with its copies and commands. */
export function ReplicatedDiskPanels({ cluster, resources }: DataPanelProps) {
  const t = useTranslations("replicatedDisks.panel");
  const stateText = useStateText();
  const text = usePhrase();
  const faultsOf = ({ name }: ReplicatedDisk) =>
    cluster.attention
      .filter(({ kind, about }) => (kind === "disk-settings" || kind === "disk-file") && about.name === name)
      .flatMap(({ causes }) => causes);
  return cluster.replicatedDisks
    .filter(({ name }) => resources.includes(name))
    .map((disk) => (
      <Panel
        key={disk.drbd}
        title={t("title", { disk: dataTitle(cluster, disk.name) })}
        badge={<Badge tone={toneOf(disk)}>{stateText(disk)}</Badge>}
      >
        <Facts disk={disk} />
        {faultsOf(disk).map((fault) => (
          <p key={fault.fallback} className="break-words text-bad">
            {text(fault)}
          </p>
        ))}
        {undecidedStates.includes(disk.state) ? (
          <VerbButton
            id="choose-data"
            on={{ kind: "resource", clusterId: cluster.id, name: disk.name }}
            look="primary"
            className="self-start"
          />
        ) : null}
        {isMadeHere(disk) ? (
          <div className="flex flex-wrap gap-2">
            {verbs.map((id) => (
              <VerbButton
                key={id}
                id={id}
                on={{ kind: "resource", clusterId: cluster.id, name: disk.name }}
              />
            ))}
            <VerbButton
              id="delete-replicated-disk"
              on={{ kind: "group", clusterId: cluster.id, name: cluster.resources[disk.name]?.group ?? "" }}
            />
          </div>
        ) : null}
      </Panel>
    ));
}

function toneOf({ state, details }: ReplicatedDisk): Tone {
  if (state === "protected") return details?.asynchronous ? "busy" : "good";
  if (state === "suspended" || undecidedStates.includes(state)) return "bad";
  return state === "unknown" ? "unknown" : "warn";
}

function Facts({ disk }: { disk: ReplicatedDisk }) {
  const t = useTranslations("replicatedDisks.panel");
  const locale = useLocale();
  const instant = useInstant();
  const { copies, details } = disk;
  const settings = copies.find(({ setup }) => setup)?.setup?.settings;
  const last = details?.lastComparison;
  const inFlight = details?.asynchronous?.inFlight;
  return (
    <ul className="break-words text-ink-soft">
      {copies.map(({ node, inUse, usable, failed, setup }) => (
        <li key={node}>
          {t(`copy.${failed ? "failed" : inUse ? "inUse" : usable ? "standby" : "behind"}`, { node })}
          {setup ? ` · ${setup.device}` : null}
        </li>
      ))}
      {disk.lacking
        ?.filter((node) => !copies.some((copy) => copy.node === node))
        .map((node) => (
          <li key={node}>{t("copy.behind", { node })}</li>
        ))}
      {disk.needDisk
        ?.filter((node) => !copies.some((copy) => copy.node === node))
        .map((node) => (
          <li key={node}>{t("copy.missing", { node })}</li>
        ))}
      {details?.bytes ? <li>{t("size", { size: sizeText(details.bytes, locale) })}</li> : null}
      {inFlight ? (
        <li>{t("inFlight", { size: sizeText(inFlight.bytes, locale), seconds: inFlight.seconds })}</li>
      ) : null}
      {settings ? <li>{t("limit", { limit: settings.copyLimitMib })}</li> : null}
      {settings && !settings.fastResync && !disk.version9 ? <li>{t("slowResync")}</li> : null}
      {settings?.compareEveryDays ? <li>{t("schedule", { days: settings.compareEveryDays })}</li> : null}
      {last ? (
        <li>
          {t(last.differentKib > 0 ? "different" : "equal", {
            at: instant(last.at),
            size: sizeText(last.differentKib * 1024, locale),
          })}
        </li>
      ) : null}
      {settings && !last ? <li>{t("neverCompared")}</li> : null}
      {disk.version9 ? <li>{t("version9")}</li> : null}
    </ul>
  );
}
