"use client";
import { useMutation } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useLocale, useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { Spinner } from "@/components/ui/spinner";
import { COMPARE_SECONDS, type Comparison } from "@/features/storage/synced-folders/protocol";
import { toProblem } from "@/protocol/problem";

/** The button with its result below it. `children`: other buttons of the same row. */
export function CompareNow({
  clusterId,
  path,
  children,
}: {
  clusterId: string;
  path: string;
  children?: ReactNode;
}) {
  const t = useTranslations("syncedFolders.compare");
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () =>
      callApi("compareFolder", { params: { id: clusterId }, body: { path }, seconds: 2 * COMPARE_SECONDS }),
  });
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <Button disabled={isPending} onClick={() => mutate()}>
          {t("action")}
        </Button>
        {children}
        {isPending ? <Spinner label={t("running")} /> : null}
      </div>
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {data ? <Differences root={path} comparison={data} /> : null}
    </>
  );
}

function Differences({
  root,
  comparison: { at, nodes, silent, count, differences, isPartial },
}: {
  root: string;
  comparison: Comparison;
}) {
  const t = useTranslations("syncedFolders.compare");
  const locale = useLocale();
  const instant = useInstant();
  const verdict = isPartial ? "partial" : differences.length > 0 ? "different" : "equal";
  return (
    <>
      <p role="status">
        {t("compared", { count, at: instant(at) })} {t(verdict, { count: differences.length })}{" "}
        {silent.length > 0 ? t("silent", { nodes: silent.join(", ") }) : null}
      </p>
      {differences.length > 0 ? (
        <PlainTable headings={[t("file"), t("difference"), ...nodes]}>
          {differences.map(({ path, kind, files }) => (
            <tr key={path} className="border-line border-t align-top *:py-1 *:pr-4">
              <td className="wrap-anywhere">{path || root}</td>
              <td>{t(`kind.${kind}`)}</td>
              {files.map((file, index) => (
                <td key={nodes[index]}>
                  {file
                    ? [sizeText(file.bytes, locale), instant(file.changedAt), file.rights]
                        .filter(Boolean)
                        .join(" · ")
                    : "–"}
                </td>
              ))}
            </tr>
          ))}
        </PlainTable>
      ) : null}
    </>
  );
}
