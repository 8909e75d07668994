"use client";
import { useQuery } from "@tanstack/react-query";
import { File, FileQuestion, Folder } from "lucide-react";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useSettled } from "@/components/history/use-settled";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Input } from "@/components/ui/field";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { Spinner } from "@/components/ui/spinner";
import { closeDialog } from "@/components/verbs/dialog-request";
import { fileNameOf } from "@/features/storage/snapshots/model/file-name";
import { FILE_MAX_MIB, isTooLarge, snapshotFileApi } from "@/features/storage/snapshots/protocol-files";
import { toProblem } from "@/protocol/problem";

interface Named {
  clusterId: string;
  resource: string;
  node: string;
  snapshot: string;
}

const icons = { folder: Folder, file: File, other: FileQuestion };
const link = "break-all text-left underline underline-offset-2";
const TYPING_MS = 300;

/** The folders of a mounted snapshot. A click on a file downloads it. */
export function SnapshotFiles({ named, title }: { named: Named; title: string }) {
  const t = useTranslations("snapshots.files");
  const close = useTranslations("dialogs")("close");
  const [path, setPath] = useState("");
  const names = path.split("/");
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={title}
      width="large"
      footer={<Button onClick={closeDialog}>{close}</Button>}
    >
      <nav aria-label={t("folder")} className="mb-2 flex flex-wrap gap-1">
        {names.map((name, depth) => {
          const to = names.slice(0, depth + 1).join("/");
          return (
            <span key={to}>
              {depth > 0 ? "/ " : null}
              <button type="button" className={link} onClick={() => setPath(to)}>
                {depth === 0 ? t("top") : fileNameOf(name)}
              </button>
            </span>
          );
        })}
      </nav>
      <Queries>
        <Entries key={path} named={named} path={path} open={setPath} />
      </Queries>
    </Dialog>
  );
}

function Entries({
  named: { clusterId: id, ...snapshot },
  path,
  open,
}: {
  named: Named;
  path: string;
  open: (path: string) => void;
}) {
  const t = useTranslations("snapshots.files");
  const locale = useLocale();
  const instant = useInstant();
  const [typed, type] = useState("");
  const search = useSettled(typed, TYPING_MS);
  const { data, error, refetch } = useQuery({
    queryKey: ["snapshot-files", id, snapshot, path, search],
    queryFn: ({ signal }) =>
      callApi("listSnapshotFiles", {
        params: { id },
        body: { ...snapshot, path, search },
        signal,
        seconds: INSPECTION_SECONDS,
      }),
    retry: false,
  });
  const download = (file: string) =>
    `${snapshotFileApi.downloadSnapshotFile.path.replace("{id}", id)}?${new URLSearchParams({ ...snapshot, path: file })}`;
  const entries = [...(data?.entries ?? [])].sort(
    (a, b) => Number(b.kind === "folder") - Number(a.kind === "folder"),
  );
  return (
    <div className="flex flex-col gap-2">
      <Input
        type="search"
        autoFocus
        aria-label={t("search")}
        placeholder={t("search")}
        maxLength={200}
        value={typed}
        onChange={({ target }) => type(target.value)}
      />
      <div className="h-80 overflow-auto">
        {error ? <ProblemView problem={toProblem(error)} /> : data ? null : <Spinner />}
        {data?.count === 0 ? <p className="text-ink-soft">{t(search ? "noMatch" : "empty")}</p> : null}
        {entries.length > 0 ? (
          <PlainTable headings={[t("name"), t("size"), t("changed")]}>
            {entries.map(({ path: own, kind, size, changedAt }) => {
              const [Icon, name] = [icons[kind], fileNameOf(own)];
              return (
                <tr key={own} className="border-line border-t *:py-1 *:pr-4">
                  <td className="flex items-center gap-2">
                    <Icon size={14} className="shrink-0 text-ink-soft" aria-hidden />
                    {kind === "folder" ? (
                      <button type="button" className={link} onClick={() => open(own)}>
                        {name}
                      </button>
                    ) : kind === "file" && !isTooLarge(size) ? (
                      // The browser hides why a download was refused. The listing is refused for the same reason, and shows it.
                      <a href={download(own)} download onClick={() => void refetch()} className={link}>
                        {name}
                      </a>
                    ) : (
                      <span
                        title={kind === "file" ? undefined : t("other")}
                        className="break-all text-ink-soft"
                      >
                        {name}
                      </span>
                    )}
                  </td>
                  <td className="whitespace-nowrap">{kind === "file" ? sizeText(size, locale) : "–"}</td>
                  <td className="whitespace-nowrap">{instant(changedAt)}</td>
                </tr>
              );
            })}
          </PlainTable>
        ) : null}
      </div>
      <p role="status" className="text-ink-soft">
        {data && data.count > entries.length
          ? t("cut", { shown: entries.length, count: data.count })
          : t("hint", { max: FILE_MAX_MIB, node: snapshot.node })}
      </p>
    </div>
  );
}
