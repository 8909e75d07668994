"use client";
import { useTranslations } from "use-intl";
import { LiveOnly } from "@/components/console/live-only";
import { Queries } from "@/components/console/queries";
import { useCluster } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { Spinner } from "@/components/ui/spinner";
import { VerbButton } from "@/components/verbs/verb-button";
import { PortsTable } from "@/features/firewalls/ui/ports-table";
import { usePorts } from "@/features/firewalls/ui/use-ports";
import { toProblem } from "@/protocol/problem";

export function FirewallPage({ clusterId }: { clusterId: string }) {
  const t = useTranslations("firewall");
  const cluster = useCluster(clusterId);
  if (!cluster) return null;
  return (
    <div className="flex h-full flex-col gap-3 overflow-auto bg-surface px-4 py-1.5">
      <header className="flex flex-wrap items-center gap-2">
        <h1 className="mr-auto font-semibold text-[15px] max-md:w-full">
          {t("title", { name: cluster.name })}
        </h1>
        <VerbButton id="open-ports" on={{ kind: "cluster", clusterId }} />
        <VerbButton id="application-ports" on={{ kind: "cluster", clusterId }} />
        <VerbButton id="test-ports" on={{ kind: "cluster", clusterId }} />
      </header>
      <Queries>
        <Ports clusterId={clusterId} />
      </Queries>
    </div>
  );
}

function Ports({ clusterId }: { clusterId: string }) {
  const t = useTranslations("firewall");
  const { data, error } = usePorts(clusterId);
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  return (
    <LiveOnly className="contents">
      {data.rows.length > 0 ? <PortsTable table={data} /> : <p>{t("empty")}</p>}
      <p className="max-w-3xl text-ink-soft text-xs">{t("limits")}</p>
    </LiveOnly>
  );
}
