"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { controlClass, Field } from "@/components/ui/field";
import { typedList, typedPath } from "@/features/storage/synced-folders/model/typed-paths";
import { watchedPathsSchema } from "@/features/storage/synced-folders/protocol";
import { GroupField, plainGroups } from "@/features/storage/synced-folders/ui/group-field";

export function WatchForm({ clusterId }: { clusterId: string }) {
  const t = useTranslations("syncedFolders");
  const cluster = useCluster(clusterId);
  const groups = plainGroups(cluster);
  const saved = (group: string | undefined) => ({
    group,
    text: (cluster?.watchedPaths ?? []).flatMap((each) => (each.group === group ? each.path : [])).join("\n"),
  });
  const [{ group, text }, setTyped] = useState(saved(groups[0]));
  const paths = watchedPathsSchema.safeParse(typedList(text, /\n/).map(typedPath)).data;
  return (
    <OperationForm
      title={t("watch.title")}
      action={t("save")}
      draft={group && paths ? { type: "folder.watch", clusterId, group, paths } : null}
    >
      <p>{t("watch.text")}</p>
      <GroupField groups={groups} value={group} onChange={(name) => setTyped(saved(name))} />
      <Field label={t("watch.paths")} error={paths ? null : t("watch.notPaths")}>
        <textarea
          className={`${controlClass} min-h-28 py-1`}
          value={text}
          placeholder="/etc/nginx"
          spellCheck={false}
          onChange={(event) => setTyped({ group, text: event.target.value })}
        />
      </Field>
    </OperationForm>
  );
}
