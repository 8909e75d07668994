"use client";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { OlderButton } from "@/components/console/older-button";
import { Queries } from "@/components/console/queries";
import { fullPage, usePages } from "@/components/console/use-pages";
import { useExactInstant } from "@/components/history/use-moment-text";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { Link } from "@/components/ui/link";
import { PlainTable } from "@/components/ui/plain-table";
import { Spinner } from "@/components/ui/spinner";
import { toProblem } from "@/protocol/problem";

const limit = 50;

/** Destroyed and released clusters, with links to their records. */
export const PastClustersPage = () => (
  <Queries>
    <div className="h-full overflow-auto p-4">
      <PastClusters />
    </div>
  </Queries>
);

function PastClusters() {
  const t = useTranslations("pastClusters");
  const common = useTranslations("common");
  const exact = useExactInstant();
  const { data, error, ...older } = usePages({
    queryKey: ["past-clusters"],
    read: async (before: string | undefined, signal) =>
      fullPage(
        await callApi("listPastClusters", { query: { before, limit }, signal }),
        limit,
        ({ id }) => id,
      ),
  });
  return (
    <>
      <h1 className="mb-1 font-semibold text-lg">{t("title")}</h1>
      <p className="mb-3 text-ink-soft">{t("about")}</p>
      {error ? (
        <ProblemView problem={toProblem(error)} />
      ) : !data ? (
        <Spinner label={common("loading")} />
      ) : data.length === 0 ? (
        <p>{t("none")}</p>
      ) : (
        <PlainTable headings={[t("name"), t("ended"), t("by"), t("reason"), t("nodes")]}>
          {data.map((cluster) => (
            <tr key={cluster.id} className="border-line border-t">
              <th scope="row" className="py-1 pr-4 font-medium">
                <Link
                  className="underline underline-offset-2"
                  href={addressOf({ kind: "past-cluster", id: cluster.id })}
                >
                  {cluster.name}
                </Link>
              </th>
              <td className="pr-4">
                {t(cluster.ended)} · {exact(cluster.endedAt)}
              </td>
              <td className="pr-4">{cluster.endedBy}</td>
              <td className="pr-4">{cluster.reason || "–"}</td>
              <td className="pr-4">{cluster.nodes.join(", ") || "–"}</td>
            </tr>
          ))}
        </PlainTable>
      )}
      <OlderButton of={older} />
    </>
  );
}
