"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { Button } from "@/components/ui/button";
import { Choice } from "@/components/ui/choice";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { openDialog } from "@/components/verbs/dialog-request";
import type { SyncedFolder } from "@/features/storage/synced-folders/protocol";
import { KEYS_MAX, type VersionQuery } from "@/features/storage/synced-folders/protocol-safety";
import { type Selection, VersionList } from "@/features/storage/synced-folders/ui/version-list";

const KINDS = ["kept", "conflicts"] as const;

/** Lists, restores and removes a folder's kept files and conflict copies. */
export function OldVersions({ clusterId, folder }: { clusterId: string; folder: SyncedFolder }) {
  const t = useTranslations("syncedFolders.versions");
  const { resource, settings, conflicts, kept = [] } = folder;
  const nodes = Object.keys(useCluster(clusterId)?.nodes ?? {});
  const [query, setQuery] = useState<Omit<VersionQuery, "before"> & { node: string }>({
    node: [...conflicts, ...kept, ...folder.copies][0]?.node ?? nodes[0] ?? "",
    kind: conflicts.length > 0 ? "conflicts" : "kept",
    search: "",
  });
  const [selection, select] = useState<Selection>({});
  const change = (part: Partial<typeof query>) => {
    setQuery({ ...query, ...part });
    select({});
  };
  const { node, kind } = query;
  const keys = Object.keys(selection);
  const count = Object.values(selection).reduce((sum, each) => sum + each, 0);
  const request = { clusterId, resource, node, keys };
  const removal = <RemoveVersions request={request} count={count} />;
  return (
    <OperationForm
      width="large"
      title={t("title", { path: settings.directory })}
      action={t("restore")}
      draft={count > 0 ? { type: "folder.restore-versions", ...request } : null}
      otherAction={
        <Button
          disabled={count === 0}
          onClick={() => openDialog({ kind: "review-folder", element: removal })}
        >
          {t("remove")}
        </Button>
      }
    >
      <p>{t("text")}</p>
      <div className="grid items-start gap-3 sm:grid-cols-3">
        <Choice label={t("node")} options={nodes} value={node} onChange={(name) => change({ node: name })} />
        <Choice
          label={t("kind")}
          options={KINDS}
          textOf={(each) => t(`kinds.${each}`)}
          value={kind}
          onChange={(each) => change({ kind: each })}
        />
        <Field label={t("search")}>
          <Input
            value={query.search}
            maxLength={200}
            spellCheck={false}
            onChange={(event) => change({ search: event.target.value })}
          />
        </Field>
      </div>
      <VersionList
        clusterId={clusterId}
        query={{ resource, ...query }}
        selection={selection}
        onSelect={select}
      />
      <p role="status">
        {keys.length > KEYS_MAX ? t("tooMany", { max: KEYS_MAX }) : t("selected", { count })}
      </p>
    </OperationForm>
  );
}

function RemoveVersions({
  request,
  count,
}: {
  request: { clusterId: string; resource: string; node: string; keys: string[] };
  count: number;
}) {
  const t = useTranslations("syncedFolders.versions");
  const [withOlder, setWithOlder] = useState(false);
  return (
    <ReasonForm
      title={t("removeTitle", { node: request.node })}
      action={t("removeAction")}
      draft={(reason) => ({ type: "folder.discard-versions", ...request, withOlder, reason })}
    >
      <p>{t("removeSome", { count })}</p>
      <Checkbox
        label={t("removeOlder")}
        checked={withOlder}
        onChange={(event) => setWithOlder(event.target.checked)}
      />
    </ReasonForm>
  );
}
