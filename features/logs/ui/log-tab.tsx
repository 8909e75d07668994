"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import type { ApplicationProps } from "@/components/feature-ui";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { LogLines } from "@/features/logs/ui/log-lines";
import { useLogs } from "@/features/logs/ui/log-queries";
import { filterIn } from "@/features/logs/ui/log-view";
import { toProblem } from "@/protocol/problem";

const LINES = "50";

/** The newest lines about one group of an application. */
export function LogTab({ cluster, application: { name, groups, dataSets } }: ApplicationProps) {
  const t = useTranslations("logs");
  const notAllowed = useRoleReason("readLogs", cluster.id);
  // The main group of a database has only its address.
  const isAddressOnly = cluster.groups[name]?.resources.length === cluster.groups[name]?.addresses.length;
  const ofData = cluster.resources[dataSets[0]?.resource ?? ""]?.group;
  const [group, choose] = useState((isAddressOnly && ofData) || name);
  if (notAllowed) return <p className="p-3">{notAllowed}</p>;
  return (
    <>
      <div className="flex flex-wrap items-center gap-2 p-3">
        {(groups.length > 1 ? groups : []).map((each) => (
          <Button
            key={each}
            look={each === group ? "primary" : "plain"}
            aria-pressed={each === group}
            onClick={() => choose(each)}
          >
            {each}
          </Button>
        ))}
        <Link
          className="underline underline-offset-2"
          href={addressOf({ kind: "logs", clusterId: cluster.id, resource: group })}
        >
          {t("whole", { name: group })}
        </Link>
      </div>
      <Lines key={group} clusterId={cluster.id} group={group} />
    </>
  );
}

function Lines({ clusterId, group }: { clusterId: string; group: string }) {
  const t = useTranslations("logs");
  const phrase = usePhrase();
  const { data, error } = useLogs(
    clusterId,
    filterIn(new URLSearchParams({ resource: group, limit: LINES })),
    false,
  );
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data)
    return (
      <div className="px-3">
        <Spinner label={t("reading")} />
      </div>
    );
  return (
    <div className="pb-3">
      {data.nodes.map(({ node, missing }) =>
        missing ? (
          <p key={node} className="px-3 pb-2 text-warn">
            {t("missing", { node })} {phrase(missing)}
          </p>
        ) : null,
      )}
      {data.lines.length === 0 ? (
        <p className="px-3 text-ink-soft">{t("nothingLogged")}</p>
      ) : (
        <LogLines label={t("lines")} lines={data.lines} />
      )}
    </div>
  );
}
