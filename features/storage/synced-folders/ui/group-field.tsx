"use client";
import { useTranslations } from "use-intl";
import { Field, Select } from "@/components/ui/field";
import type { ClusterState } from "@/protocol/console-state";

export const plainGroups = (cluster: ClusterState | null | undefined): string[] =>
  Object.values(cluster?.groups ?? {})
    .filter(({ kind, resources }) => kind === "group" && resources.length > 0)
    .map(({ name }) => name);

export function GroupField({
  groups,
  value,
  onChange,
}: {
  groups: string[];
  value: string | undefined;
  onChange: (group: string) => void;
}) {
  const t = useTranslations("syncedFolders");
  return (
    <Field label={t("group")} error={groups.length === 0 ? t("noGroup") : null} required>
      <Select value={value} onChange={(event) => onChange(event.target.value)}>
        {groups.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </Select>
    </Field>
  );
}
