"use client";
import { useLocale, useTranslations } from "use-intl";
import type { DataPanelProps } from "@/components/data-sets/data-kind";
import { dataTitle } from "@/components/data-sets/data-title";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Panel } from "@/components/ui/panel";
import { sizeText } from "@/components/ui/size-text";
import { DialogButton } from "@/components/verbs/dialog-button";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";
import { keptCount } from "@/features/storage/snapshots/model/schedule";
import { causesOf, type SnapshotDisk } from "@/features/storage/snapshots/protocol";
import { ExportSettings } from "@/features/storage/snapshots/ui/export-settings";
import { FinishRollback } from "@/features/storage/snapshots/ui/finish-rollback";
import { ResyncWarning } from "@/features/storage/snapshots/ui/resync-warning";
import { SnapshotSettings } from "@/features/storage/snapshots/ui/snapshot-settings";
import { SnapshotTable } from "@/features/storage/snapshots/ui/snapshot-table";
import type { ClusterState } from "@/protocol/console-state";

/** The snapshots of each cluster disk. */
export function SnapshotPanels({ cluster, resources }: DataPanelProps) {
  const { id: clusterId, snapshotDisks } = cluster;
  const t = useTranslations("snapshots");
  const confirmed = (name: "take" | "export", resource: string) => (
    <DialogButton
      kind={name === "take" ? "snapshot" : "export-snapshot"}
      element={
        <OperationForm
          title={t(`${name}.title`, { disk: resource })}
          action={t(`${name}.action`)}
          draft={{ type: `snapshot.${name}`, clusterId, resource }}
        >
          <p>{t(`${name}.text`)}</p>
        </OperationForm>
      }
    >
      {t(`${name}.action`)}
    </DialogButton>
  );
  return snapshotDisks
    .filter(({ resource }) => resources.includes(resource))
    .map((disk) => (
      <Panel key={disk.resource} title={t("title", { disk: dataTitle(cluster, disk.resource) })}>
        <RollbackState cluster={cluster} resource={disk.resource} />
        {disk.silent.length > 0 ? (
          <p className="text-ink-soft">{t("silent", { nodes: disk.silent.join(", ") })}</p>
        ) : null}
        {disk.stores.length === 0 ? (
          <p className="text-ink-soft">{t("impossible")}</p>
        ) : (
          <>
            <Facts disk={disk} />
            <ResyncWarning stores={disk.stores} settings={disk.settings} />
            <div className="flex flex-wrap gap-2">
              {confirmed("take", disk.resource)}
              <DialogButton kind="snapshot" element={<SnapshotSettings clusterId={clusterId} disk={disk} />}>
                {t("settings.open")}
              </DialogButton>
              <DialogButton
                kind="export-snapshot"
                element={<ExportSettings clusterId={clusterId} disk={disk} />}
              >
                {t("export.open")}
              </DialogButton>
              {disk.export ? confirmed("export", disk.resource) : null}
            </div>
            <SnapshotTable clusterId={clusterId} disk={disk} />
          </>
        )}
      </Panel>
    ));
}

function RollbackState({ cluster, resource }: { cluster: ClusterState; resource: string }) {
  const t = useTranslations("snapshots.finish");
  const rollback = unfinishedRollback(cluster, resource);
  if (!rollback) return null;
  const { percent, source, isRunning } = rollback;
  if (isRunning) return <p>{t("running", { percent })}</p>;
  return (
    <div className="flex flex-wrap items-center gap-2">
      <p className="text-bad">{source ? t("stopped", { percent }) : t("noSource")}</p>
      {source ? (
        <DialogButton
          kind="finish-rollback"
          element={<FinishRollback clusterId={cluster.id} resource={resource} />}
        >
          {t("action")}
        </DialogButton>
      ) : null}
    </div>
  );
}

function Facts({ disk: { stores, settings, export: exported, runs } }: { disk: SnapshotDisk }) {
  const t = useTranslations("snapshots");
  const locale = useLocale();
  const instant = useInstant();
  const text = usePhrase();
  const { hourly, daily, weekly } = settings;
  const isScheduled = keptCount(settings) > 0;
  const exportedAt = runs.find(({ id }) => id === exported?.folder)?.recoveryPoint;
  const failures = runs
    .filter(({ id }) => id === exported?.folder || (id === "schedule" && isScheduled))
    .flatMap(causesOf)
    .map((cause) => text(cause));
  const to =
    exported &&
    `${exported.server ? `${exported.server.host}:` : ""}${exported.directory}/${exported.folder}`;
  return (
    <ul className="break-words text-ink-soft">
      <li>
        {stores
          .map(({ node, kind, freeBytes }) =>
            t("store", { node, kind: t(`kind.${kind}`), free: sizeText(freeBytes, locale) }),
          )
          .join(" · ")}
      </li>
      <li>{isScheduled ? t("scheduled", { hourly, daily, weekly }) : t("unscheduled")}</li>
      {to ? (
        <li>{exportedAt ? t("exported", { to, at: instant(exportedAt) }) : t("notExported", { to })}</li>
      ) : null}
      {[...new Set(failures)].map((failure) => (
        <li key={failure} className="text-bad">
          {failure}
        </li>
      ))}
    </ul>
  );
}
