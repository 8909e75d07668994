"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { useDangerName } from "@/components/operation/use-danger-name";
import { useOperationName } from "@/components/operation/use-operation-name";
import { Spinner } from "@/components/ui/spinner";
import { toProblem } from "@/protocol/problem";

/** The console's list of dangerous operations, folded. */
export function DangerList() {
  const t = useTranslations("approval");
  const [dangerName, operationName] = [useDangerName(), useOperationName()];
  const { data, error, isPending } = useQuery({
    queryKey: ["dangers"],
    queryFn: () => callApi("listDangers"),
    retry: false,
  });
  return (
    <details>
      <summary>{t("dangers")}</summary>
      {isPending ? <Spinner /> : null}
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      <ul className="mt-1 list-disc pl-5">
        {data?.map(({ kind, operations }) => (
          <li key={kind}>
            {dangerName(kind)}
            {operations.length > 1 ? (
              <span className="block text-ink-soft text-xs">
                {operations.map((type) => operationName({ type })).join(" · ")}
              </span>
            ) : null}
          </li>
        ))}
      </ul>
    </details>
  );
}
