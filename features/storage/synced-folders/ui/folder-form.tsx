"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Checkbox, Field, Input, Select } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { typedList, typedPath } from "@/features/storage/synced-folders/model/typed-paths";
import {
  excludesSchema,
  type FolderSettings,
  PAUSE_SECONDS,
  pathSchema,
  type SyncedFolder,
} from "@/features/storage/synced-folders/protocol";
import {
  SAFETY_DEFAULTS,
  SAFETY_RANGES,
  SAFETY_SETTINGS,
} from "@/features/storage/synced-folders/protocol-safety";
import { GroupField, plainGroups } from "@/features/storage/synced-folders/ui/group-field";

const PORTS = { min: 1, max: 65_535 };
const defaults: FolderSettings = {
  directory: "",
  direction: "one-way",
  excludes: [],
  owners: "names",
  pauseSeconds: 1,
  port: 22,
  ...SAFETY_DEFAULTS,
};

/** For a new folder, or for the settings of `folder`. */
export function FolderForm({ clusterId, folder }: { clusterId: string; folder?: SyncedFolder }) {
  const t = useTranslations("syncedFolders");
  const cluster = useCluster(clusterId);
  const groups = folder ? [folder.group] : plainGroups(cluster);
  const [group, setGroup] = useState(groups[0]);
  const [typed, setTyped] = useState(folder?.settings ?? defaults);
  const [excludes, setExcludes] = useState(typed.excludes.join(", "));
  const set = (change: Partial<FolderSettings>) => setTyped({ ...typed, ...change });
  const settings = {
    ...typed,
    directory: typedPath(typed.directory),
    excludes: typedList(excludes, /[,，;；]/),
  };
  const isPath = pathSchema.safeParse(settings.directory).success;
  const isTaken =
    !folder && cluster?.syncedFolders.some((each) => each.settings.directory === settings.directory);
  const pathError = isTaken ? t("form.taken") : isPath || !typed.directory ? null : t("form.notAPath");
  return (
    <OperationForm
      title={t("form.title")}
      action={t(folder ? "save" : "form.action")}
      draft={
        group && isPath && !isTaken && !holdsNoNumber(settings)
          ? { type: "folder.synchronise", clusterId, group, settings }
          : null
      }
    >
      <p>{t("form.text")}</p>
      <GroupField groups={groups} value={group} onChange={setGroup} />
      <Field label={t("form.directory")} error={pathError} required>
        <Input
          value={typed.directory}
          disabled={Boolean(folder)}
          placeholder="/var/www"
          spellCheck={false}
          onChange={(event) => set({ directory: event.target.value })}
        />
      </Field>
      <Field label={t("form.direction")} hint={t(`form.${typed.direction}`)}>
        <Select
          value={typed.direction}
          onChange={(event) => set({ direction: event.target.value === "one-way" ? "one-way" : "both-ways" })}
        >
          <option value="one-way">{t("direction.one-way")}</option>
          <option value="both-ways">{t("direction.both-ways")}</option>
        </Select>
      </Field>
      <Field
        label={t("form.excludes")}
        hint={t("form.excludesHint")}
        error={excludesSchema.safeParse(settings.excludes).success ? null : t("form.notExcludes")}
      >
        <Input value={excludes} spellCheck={false} onChange={(event) => setExcludes(event.target.value)} />
      </Field>
      <Checkbox
        label={t("form.numbers")}
        checked={typed.owners === "numbers"}
        onChange={(event) => set({ owners: event.target.checked ? "numbers" : "names" })}
      />
      <div className="grid grid-cols-2 items-start gap-3">
        <NumberField
          label={t("form.pause")}
          {...PAUSE_SECONDS}
          error={t("form.range", PAUSE_SECONDS)}
          value={typed.pauseSeconds}
          onChange={(pauseSeconds) => set({ pauseSeconds })}
        />
        <NumberField
          label={t("form.port")}
          {...PORTS}
          error={t("form.range", PORTS)}
          value={typed.port}
          onChange={(port) => set({ port })}
        />
      </div>
      <p>{t("form.safety")}</p>
      <div className="grid items-start gap-3 sm:grid-cols-3">
        {SAFETY_SETTINGS.map((name) => (
          <NumberField
            key={name}
            label={t(`form.${name}`)}
            {...SAFETY_RANGES[name]}
            error={t("form.range", SAFETY_RANGES[name])}
            value={typed[name]}
            onChange={(value) => set({ [name]: value })}
          />
        ))}
      </div>
    </OperationForm>
  );
}
