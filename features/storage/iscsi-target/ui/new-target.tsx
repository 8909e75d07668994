"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { mountedDisks } from "@/components/console/mounted-disks";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";
import { Field, Select } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { LUN_MIB } from "@/features/storage/iscsi-target/protocol";
import { useAccessFields } from "@/features/storage/iscsi-target/ui/use-access-fields";

export function NewTarget({ clusterId }: { clusterId: string }) {
  const t = useTranslations("iscsiTarget.create");
  const cluster = useCluster(clusterId);
  const disks = mountedDisks(cluster);
  const [resource, setResource] = useState(disks[0]?.name);
  const [target, setTarget] = useState(
    `iqn.2003-01.org.linux-iscsi.${cluster?.name.toLowerCase().replace(/[^a-z\d]/g, "-")}:disk1`,
  );
  const [address, setAddress] = useState("");
  const [sizeMib, setSizeMib] = useState(1024);
  const { fields, access } = useAccessFields();
  const isComplete = resource && access && address !== "" && !Number.isNaN(sizeMib);
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={
        isComplete
          ? {
              type: "iscsi-target.create",
              clusterId,
              resource,
              target: target.trim().toLowerCase(),
              address: address.trim(),
              sizeMib,
              ...access,
            }
          : null
      }
    >
      <p>{t("text")}</p>
      <div className="grid grid-cols-2 items-start gap-3 max-md:grid-cols-1">
        <Field label={t("disk")} error={disks.length === 0 ? t("noDisk") : null} required>
          <Select value={resource} onChange={(event) => setResource(event.target.value)}>
            {disks.map(({ name, group, parameters }) => (
              <option key={name} value={name}>
                {group} ({parameters.directory})
              </option>
            ))}
          </Select>
        </Field>
        <NumberField
          label={t("size")}
          {...LUN_MIB}
          error={t("range", LUN_MIB)}
          value={sizeMib}
          onChange={setSizeMib}
        />
      </div>
      <TextField label={t("target")} field="target" value={target} required onChange={setTarget} />
      <TextField label={t("address")} field="address" value={address} required onChange={setAddress} />
      {fields}
    </OperationForm>
  );
}
