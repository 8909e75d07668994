"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { servicesIn } from "@/components/groups/resource-type-search";
import { Field, Select } from "@/components/ui/field";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import type { ClusterState } from "@/protocol/console-state";

interface Props {
  cluster: ClusterState;
  draft: ApplicationDraft;
  error: string | undefined;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

/** One of the systemd services that are installed on the nodes. */
export function ServiceField({ cluster, draft, error, onChange }: Props) {
  const t = useTranslations("application");
  const types = useQuery({
    queryKey: ["resource-types", cluster.id],
    queryFn: () => callApi("listResourceTypes", { params: { id: cluster.id } }),
    retry: false,
  });
  return (
    <Field label={t("service")} error={error} required>
      <Select value={draft.service} onChange={(event) => onChange({ service: event.target.value })}>
        <option value="">{t("chooseService")}</option>
        {servicesIn(types.data?.types ?? []).map(({ type }) => (
          <option key={type} value={type}>
            {type.replace("systemd:", "")}
          </option>
        ))}
      </Select>
    </Field>
  );
}
