"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Badge } from "@/components/ui/badge";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { PlainTable } from "@/components/ui/plain-table";
import { Spinner } from "@/components/ui/spinner";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { VerbButton } from "@/components/verbs/verb-button";
import { LATE_MINUTES } from "@/features/planning/protocol-moves";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

const tones = {
  planned: "idle",
  started: "busy",
  succeeded: "good",
  failed: "bad",
  skipped: "warn",
} as const;

export function ScheduledMoveList({ cluster: { id: clusterId } }: { cluster: ClusterState }) {
  const t = useTranslations("scheduledMoves");
  const text = usePhrase();
  const instant = useInstant();
  const queryKey = ["scheduled-moves", clusterId];
  const mayRemove = !useRoleReason("removeScheduledMove", clusterId);
  const { data, error } = useQuery({
    queryKey,
    refetchInterval: 3000,
    retry: false,
    queryFn: ({ signal }) => callApi("listScheduledMoves", { params: { id: clusterId }, signal }),
  });
  const remove = useConfirmedChange(queryKey, (move: string) =>
    callApi("removeScheduledMove", { params: { id: clusterId, move } }),
  );
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  return (
    <>
      <p>{t("intro", { minutes: LATE_MINUTES })}</p>
      <VerbButton id="schedule-move" on={{ kind: "cluster", clusterId }} className="self-start" />
      {remove.problem ? <ProblemView problem={remove.problem} /> : null}
      {data.length === 0 ? (
        <p className="text-ink-soft">{t("none")}</p>
      ) : (
        <PlainTable headings={[t("time"), t("group"), t("node"), t("by"), t("result")]}>
          {data.map(({ id, at, group, node, by, state, problem }) => (
            <tr key={id} className="border-line border-t">
              <td className="py-2">{instant(at)}</td>
              <td>{group}</td>
              <td>{node}</td>
              <td>{by}</td>
              <td className="max-w-96">
                <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>{" "}
                {state === "planned" || state === "skipped" ? null : (
                  <Link href={addressOf({ kind: "operation", id })} className="underline">
                    {t("steps")}
                  </Link>
                )}
                {problem ? <p className="text-warn">{text(problem)}</p> : null}
              </td>
              <td className="text-right">
                <Button disabled={!mayRemove || state === "started"} onClick={() => void remove.send(id)}>
                  {t(state === "planned" ? "cancelMove" : "remove")}
                </Button>
              </td>
            </tr>
          ))}
        </PlainTable>
      )}
    </>
  );
}
