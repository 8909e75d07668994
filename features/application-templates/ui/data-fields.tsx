"use client";
import { useTranslations } from "use-intl";
import { Field, Select } from "@/components/ui/field";
import {
  type ApplicationDraft,
  type ApplicationSite,
  type DataPlace,
  dataPlaces,
} from "@/features/application-templates/model/application-draft";
import type { ApplicationFaults } from "@/features/application-templates/model/application-faults";
import { DiskFields } from "@/features/application-templates/ui/disk-fields";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";

interface Props {
  draft: ApplicationDraft;
  site: ApplicationSite;
  faults: ApplicationFaults;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

const OF_GROUP = "group:";

/** Where the data is, and what that means after a failover. */
export function DataFields({ draft, site, faults, onChange }: Props) {
  const t = useTranslations("application");
  const faultText = useFaultText();
  const { data, diskGroup } = draft;
  const choose = (value: string) =>
    onChange(
      value.startsWith(OF_GROUP)
        ? { data: "group", diskGroup: value.slice(OF_GROUP.length) }
        : { data: value as DataPlace | "" },
    );
  return (
    <>
      <Field
        label={t("data")}
        hint={t(`dataHint.${data === "" ? "choose" : data}`)}
        error={faultText(faults.data)}
        required
      >
        <Select
          value={data === "group" ? OF_GROUP + diskGroup : data}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="">{t("dataPlace.choose")}</option>
          {site.disks.map(({ group, directory, isReplicated }) => (
            <option key={`${group} ${directory}`} value={OF_GROUP + group}>
              {t(`dataPlace.${isReplicated ? "replicated" : "group"}`, { group, directory })}
            </option>
          ))}
          {dataPlaces
            .filter((place) => place !== "group")
            .map((place) => (
              <option key={place} value={place}>
                {t(`dataPlace.${place}`)}
              </option>
            ))}
        </Select>
      </Field>
      {data === "disk" ? <DiskFields draft={draft} faults={faults} onChange={onChange} /> : null}
    </>
  );
}
