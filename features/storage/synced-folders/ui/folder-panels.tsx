"use client";
import { useLocale, useTranslations } from "use-intl";
import type { DataPanelProps } from "@/components/data-sets/data-kind";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { sizeText } from "@/components/ui/size-text";
import { DialogButton } from "@/components/verbs/dialog-button";
import { isBehind } from "@/features/storage/synced-folders/model/is-behind";
import { openDecisions } from "@/features/storage/synced-folders/model/open-decisions";
import type { SyncedFolder } from "@/features/storage/synced-folders/protocol";
import type { Transfer } from "@/features/storage/synced-folders/protocol-safety";
import { CompareNow } from "@/features/storage/synced-folders/ui/compare-now";
import { FolderForm } from "@/features/storage/synced-folders/ui/folder-form";
import { OldVersions } from "@/features/storage/synced-folders/ui/old-versions";
import { ReviewFolder } from "@/features/storage/synced-folders/ui/review-folder";
import { StopSynchronising } from "@/features/storage/synced-folders/ui/stop-synchronising";
import { durationText } from "@/protocol/duration-text";

export const FolderPanels = ({ cluster, resources }: DataPanelProps) =>
  cluster.syncedFolders
    .filter(({ resource }) => resources.includes(resource))
    .map((folder) => <FolderPanel key={folder.resource} clusterId={cluster.id} folder={folder} />);

function FolderPanel({ clusterId, folder }: { clusterId: string; folder: SyncedFolder }) {
  const t = useTranslations("syncedFolders");
  const text = usePhrase();
  const locale = useLocale();
  const instant = useInstant();
  const { resource, group, settings, active, copies, conflicts, kept = [] } = folder;
  const path = settings.directory;
  return (
    <Panel
      title={t("title", { path, group })}
      badge={<Badge tone="idle">{t(`direction.${settings.direction}`)}</Badge>}
    >
      <ul className="break-words text-ink-soft">
        {active ? null : <li className="text-warn">{t("inactive")}</li>}
        {copies.map((copy) => (
          <li key={copy.node} className={isBehind(copy, settings) ? "text-bad" : undefined}>
            {t(copy.behindSeconds === null ? "notYet" : "behind", {
              way: `${active} ${settings.direction === "one-way" ? "→" : "⇄"} ${copy.node}`,
              lag: durationText((copy.behindSeconds ?? 0) * 1000, locale),
            })}{" "}
            {copy.problem ? text(copy.problem) : null}
            {copy.transfer ? <TransferProgress {...copy.transfer} /> : null}
          </li>
        ))}
        {settings.excludes.length > 0 ? (
          <li>{t("excluded", { names: settings.excludes.join(", ") })}</li>
        ) : null}
        {conflicts.map(({ node, count }) => (
          <li key={node} className="text-warn">
            {t("conflicts", { node, count })}
          </li>
        ))}
        {kept.map(({ node, count, bytes, overflowedAt }) => (
          <li key={node}>
            {t("kept", { node, count, size: sizeText(bytes, locale), days: settings.keepDays })}{" "}
            {overflowedAt ? (
              <span className="text-warn">{t("overflowed", { at: instant(overflowedAt) })}</span>
            ) : null}
          </li>
        ))}
      </ul>
      {openDecisions(folder).map(({ key, summary }) => (
        <div key={key} className="flex items-center gap-3 rounded-md border border-warn bg-warn-soft p-2">
          <p className="flex-1">{text(summary)}</p>
          <DialogButton
            kind="review-folder"
            element={<ReviewFolder clusterId={clusterId} resource={resource} decisionKey={key} />}
          >
            {t("review.open")}
          </DialogButton>
        </div>
      ))}
      <CompareNow clusterId={clusterId} path={path}>
        <DialogButton kind="old-versions" element={<OldVersions clusterId={clusterId} folder={folder} />}>
          {t("versions.open")}
        </DialogButton>
        <DialogButton
          kind="synchronise-folder"
          element={<FolderForm clusterId={clusterId} folder={folder} />}
        >
          {t("settings")}
        </DialogButton>
        <DialogButton
          kind="synchronise-folder"
          element={<StopSynchronising clusterId={clusterId} resource={resource} path={path} />}
        >
          {t("remove.action")}
        </DialogButton>
      </CompareNow>
    </Panel>
  );
}

function TransferProgress({ percent, secondsLeft }: Transfer) {
  const t = useTranslations("syncedFolders.transfer");
  return (
    <label className="flex items-center gap-2 text-ink-soft">
      <progress max={100} value={percent ?? undefined} />
      {percent === null ? t("comparing") : t("copied", { percent })}{" "}
      {secondsLeft ? t("left", { minutes: Math.ceil(secondsLeft / 60) }) : null}
    </label>
  );
}
