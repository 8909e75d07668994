"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { usePhrase } from "@/components/i18n/use-phrase";

const REFRESH_MS = 3000;

export const CostList = ({ clusterId }: { clusterId: string }) => (
  <Queries>
    <Costs clusterId={clusterId} />
  </Queries>
);

function Costs({ clusterId: id }: { clusterId: string }) {
  const t = useTranslations("failoverCost");
  const text = usePhrase();
  const { data, isError } = useQuery({
    queryKey: ["failover-costs", id],
    queryFn: () =>
      callApi("listFailoverCosts", { params: { id }, signal: AbortSignal.timeout(3 * REFRESH_MS) }),
    refetchInterval: REFRESH_MS,
    // An old figure is never shown.
    retry: false,
    gcTime: 0,
    networkMode: "always",
  });
  if (!isError && !data?.length) return null;
  return (
    <section
      aria-label={t("title")}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a long list must scroll by keyboard
      tabIndex={0}
      className="max-h-40 shrink-0 overflow-y-auto border-line border-t px-4 py-3"
    >
      <h2 className="font-semibold">{t("title")}</h2>
      {isError ? (
        <p className="text-ink-soft">{t("unavailable")}</p>
      ) : (
        data?.map(({ group, losses, sentences }) => (
          <p
            key={group}
            className={losses.some(({ kind }) => kind === "unprotected") ? "text-bad" : "text-ink-soft"}
          >
            {sentences.map((sentence) => text(sentence)).join(" ")}
          </p>
        ))
      )}
      {data?.some(({ losses }) => losses.some(({ source }) => source !== null)) ? (
        <p className="text-ink-soft text-xs">{t("age")}</p>
      ) : null}
    </section>
  );
}
