"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { sizeFor } from "@/features/storage/snapshots/model/room";
import {
  hookSchema,
  KEEP_MAX,
  periods,
  SIZE_MIB,
  type SnapshotDisk,
} from "@/features/storage/snapshots/protocol";
import { ResyncWarning } from "@/features/storage/snapshots/ui/resync-warning";

const counts = { min: 0, max: KEEP_MAX };

export function SnapshotSettings({ clusterId, disk }: { clusterId: string; disk: SnapshotDisk }) {
  const t = useTranslations("snapshots");
  const { resource } = disk;
  const [settings, setSettings] = useState(disk.settings);
  const set = (change: Partial<typeof settings>) => setSettings({ ...settings, ...change });
  const classic = disk.stores.find(({ kind }) => kind === "lvm");
  const isHook = settings.hook === null || hookSchema.safeParse(settings.hook).success;
  return (
    <OperationForm
      title={t("settings.title", { disk: resource })}
      action={t("settings.action")}
      draft={holdsNoNumber(settings) ? null : { type: "snapshot.configure", clusterId, resource, settings }}
    >
      <p>{t("settings.text")}</p>
      <div className="grid grid-cols-3 items-start gap-3">
        {periods.map((period) => (
          <NumberField
            key={period}
            label={t(`settings.${period}`)}
            {...counts}
            error={t("range", counts)}
            value={settings[period]}
            onChange={(count) => set({ [period]: count })}
          />
        ))}
      </div>
      {classic ? (
        <>
          <Checkbox
            label={t("settings.automatic")}
            checked={settings.sizeMib === null}
            onChange={(event) => set({ sizeMib: event.target.checked ? null : sizeFor(classic, settings) })}
          />
          <NumberField
            label={t("settings.size")}
            hint={t("settings.sizeHint")}
            {...SIZE_MIB}
            error={t("range", SIZE_MIB)}
            disabled={settings.sizeMib === null}
            value={settings.sizeMib ?? sizeFor(classic, settings)}
            onChange={(sizeMib) => set({ sizeMib })}
          />
          <ResyncWarning stores={disk.stores} settings={settings} />
        </>
      ) : null}
      <Field
        label={t("settings.hook")}
        hint={t("settings.hookHint")}
        error={isHook ? null : t("settings.notAPath")}
      >
        <Input
          value={settings.hook ?? ""}
          spellCheck={false}
          onChange={(event) => set({ hook: event.target.value.trim() || null })}
        />
      </Field>
    </OperationForm>
  );
}
