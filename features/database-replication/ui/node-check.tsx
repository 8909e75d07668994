"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Spinner } from "@/components/ui/spinner";
import type { Engine } from "@/features/database-replication/protocol";

/** The check repeats while it finds faults, so that a repair shows in the form. */
const ASK_EVERY_MS = 3000;

/** What the nodes have against a new database with these answers. */
export const useNodeCheck = (
  clusterId: string,
  body: { engine: Engine; source: string; instance?: string; setAside: boolean; install: boolean },
) =>
  useQuery({
    queryKey: ["database-check", clusterId, body],
    queryFn: ({ signal }) =>
      callApi("checkDatabase", { params: { id: clusterId }, body, signal, seconds: 60 }),
    refetchInterval: ({ state }) => (state.data?.faults.length ? ASK_EVERY_MS : false),
    retry: false,
    gcTime: 0,
  });

export function NodeCheck({ check: { data, isPending } }: { check: ReturnType<typeof useNodeCheck> }) {
  const t = useTranslations("databases.create");
  const text = usePhrase();
  if (isPending) return <Spinner />;
  return (
    <div role="status" className="flex select-text flex-col gap-1 empty:hidden">
      {data?.faults.map((fault) => (
        <p key={text(fault)} className="text-bad">
          {text(fault)}
        </p>
      ))}
      {data?.unchecked.length === 0 ? null : <p className="text-warn">{t("unchecked")}</p>}
    </div>
  );
}
