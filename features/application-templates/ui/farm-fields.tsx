"use client";
import { useTranslations } from "use-intl";
import { Field, Input, Select } from "@/components/ui/field";
import type {
  ApplicationDraft,
  ApplicationSite,
} from "@/features/application-templates/model/application-draft";
import type { ApplicationFaults } from "@/features/application-templates/model/application-faults";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";
import type { ClusterState } from "@/protocol/console-state";

interface Props {
  cluster: ClusterState;
  draft: ApplicationDraft;
  site: ApplicationSite;
  faults: ApplicationFaults;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

/** The database and the file server that all web servers of a farm use. */
export function FarmFields({ cluster, draft, site, faults, onChange }: Props) {
  const t = useTranslations("application");
  const faultText = useFaultText();
  const groups = Object.values(cluster.groups).filter(({ resources }) => resources.length > 0);
  return (
    <>
      <Field label={t("farm.database")} hint={t("farm.databaseHint")}>
        <Select value={draft.database} onChange={(event) => onChange({ database: event.target.value })}>
          <option value="">{t("farm.noDatabase")}</option>
          {groups.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </Select>
      </Field>
      <Field label={t("farm.share")} hint={t("farm.shareHint")}>
        <Select value={draft.share} onChange={(event) => onChange({ share: event.target.value })}>
          <option value="">{t("farm.noShare")}</option>
          {site.shares.map((share) => (
            <option key={share.source} value={share.source}>
              {t("farm.onShare", share)}
            </option>
          ))}
        </Select>
      </Field>
      {draft.share === "" ? null : (
        <Field label={t("directory")} error={faultText(faults.directory)} required>
          <Input value={draft.directory} onChange={(event) => onChange({ directory: event.target.value })} />
        </Field>
      )}
    </>
  );
}
