"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Checkbox, Field, Select } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import {
  COMPARE_EVERY_MAX_DAYS,
  COPY_LIMIT_MAX_MIB,
  type DiskSettings,
} from "@/features/storage/replicated-disks/protocol-upkeep";
import { type DiskProps, useDisk } from "@/features/storage/replicated-disks/ui/use-disk";

const USUAL_DAYS = 30;

/** Mode, bandwidth limit and schedule of comparisons. */
export function ReplicationSettings({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks.settings");
  const setup = useDisk({ clusterId, resource })?.copies.find((copy) => copy.setup)?.setup;
  const reported = setup?.settings;
  const [encrypt, setEncrypt] = useState<boolean>();
  const [changes, setChanges] = useState<Partial<DiskSettings>>({});
  const [newSecret, setNewSecret] = useState(false);
  const change = (more: Partial<DiskSettings>) => setChanges({ ...changes, ...more });
  const settings = reported && { ...reported, ...changes };
  return (
    <OperationForm
      title={t("title", { disk: resource })}
      action={t("action")}
      draft={
        settings && !holdsNoNumber(settings)
          ? { type: "replicated-disk.configure", clusterId, resource, settings, newSecret, encrypt }
          : null
      }
    >
      {settings ? (
        <>
          <Field label={t("mode")} hint={t(`modeHint.${settings.mode}`)}>
            <Select
              value={settings.mode}
              onChange={(event) => change({ mode: event.target.value as DiskSettings["mode"] })}
            >
              <option value="synchronous">{t("modes.synchronous")}</option>
              <option value="asynchronous">{t("modes.asynchronous")}</option>
            </Select>
          </Field>
          <NumberField
            label={t("limit")}
            hint={t("limitHint")}
            value={settings.copyLimitMib}
            min={1}
            max={COPY_LIMIT_MAX_MIB}
            error={t("range", { max: COPY_LIMIT_MAX_MIB })}
            onChange={(copyLimitMib) => change({ copyLimitMib })}
          />
          <Checkbox
            label={t("fastResync")}
            checked={settings.fastResync === true}
            onChange={(event) => change({ fastResync: event.target.checked })}
          />
          <Checkbox
            label={t("scheduled")}
            checked={settings.compareEveryDays !== null}
            onChange={(event) => change({ compareEveryDays: event.target.checked ? USUAL_DAYS : null })}
          />
          {settings.compareEveryDays === null ? null : (
            <NumberField
              label={t("days")}
              hint={t("daysHint")}
              value={settings.compareEveryDays}
              min={1}
              max={COMPARE_EVERY_MAX_DAYS}
              error={t("range", { max: COMPARE_EVERY_MAX_DAYS })}
              onChange={(compareEveryDays) => change({ compareEveryDays })}
            />
          )}
          <Checkbox
            label={t("encrypt")}
            checked={encrypt ?? setup?.isEncrypted === true}
            onChange={(event) => setEncrypt(event.target.checked)}
          />
          <Checkbox
            label={t("newSecret")}
            checked={newSecret}
            onChange={(event) => setNewSecret(event.target.checked)}
          />
        </>
      ) : (
        <p>{t("unknown")}</p>
      )}
    </OperationForm>
  );
}
