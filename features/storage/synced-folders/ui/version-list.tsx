"use client";
import { useInfiniteQuery } from "@tanstack/react-query";
import { useLocale, useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Checkbox } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import { Spinner } from "@/components/ui/spinner";
import { LIST_SECONDS, type VersionQuery } from "@/features/storage/synced-folders/protocol-safety";
import { toProblem } from "@/protocol/problem";

const TYPING_MS = 400;

/** The number of files behind each selected key. */
export type Selection = Record<string, number>;

interface Props {
  clusterId: string;
  query: Omit<VersionQuery, "before"> & { resource: string; node: string };
  selection: Selection;
  onSelect(selection: Selection): void;
}

export function VersionList({ clusterId, query, selection, onSelect }: Props) {
  const t = useTranslations("syncedFolders.versions");
  const locale = useLocale();
  const instant = useInstant();
  const { data, error, isFetching, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: ["folder-versions", clusterId, query],
    initialPageParam: null as string | null,
    async queryFn({ pageParam: before, signal }) {
      // A search reads all names on the node, so it waits for the next key.
      if (query.search) await new Promise((done) => setTimeout(done, TYPING_MS));
      signal.throwIfAborted();
      return callApi("listFolderVersions", {
        params: { id: clusterId },
        body: { ...query, before },
        seconds: LIST_SECONDS,
      });
    },
    getNextPageParam: ({ batches, hasOlder }) => (hasOlder ? batches.at(-1)?.key : null),
    gcTime: 0,
    retry: false,
  });
  const toggle = (key: string, count: number) => {
    const others = Object.entries(selection).filter(([each]) => !`${each}/`.startsWith(`${key}/`));
    onSelect(Object.fromEntries(key in selection ? others : [...others, [key, count]]));
  };
  const batches = data?.pages.flatMap((page) => page.batches);
  return (
    <>
      {batches?.length === 0 ? <p className="text-ink-soft">{t("none")}</p> : null}
      {batches?.map(({ key, at, count, matches, files }) => (
        <div key={key} className="rounded-md border border-line p-2">
          <Checkbox
            label={t("batch", { at: instant(at), count })}
            checked={key in selection}
            onChange={() => toggle(key, count)}
          />
          <ul className="pl-6">
            {files.map((file) => (
              <li
                key={file.key}
                className="wrap-anywhere flex flex-wrap items-center justify-between gap-x-4"
              >
                <Checkbox
                  label={file.path}
                  checked={key in selection || file.key in selection}
                  disabled={key in selection}
                  onChange={() => toggle(file.key, 1)}
                />
                <span className="text-ink-soft">
                  {t("file", { size: sizeText(file.bytes, locale), at: instant(file.changedAt) })}
                </span>
              </li>
            ))}
            {matches > files.length ? (
              <li className="text-ink-soft">{t("more", { count: matches - files.length })}</li>
            ) : null}
          </ul>
        </div>
      ))}
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {isFetching ? <Spinner label={t("loading")} /> : null}
      {hasNextPage ? (
        <Button className="self-start" disabled={isFetching} onClick={() => fetchNextPage()}>
          {t("older")}
        </Button>
      ) : null}
    </>
  );
}
