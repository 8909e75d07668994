"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { MINUTE_MS } from "@/common/time-units";
import { Age } from "@/components/console/age";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { usePast } from "@/components/console/past-moment";
import { Queries } from "@/components/console/queries";
import { useConsole, useYou } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Spinner } from "@/components/ui/spinner";
import type { Discovery, FoundService } from "@/features/service-discovery/protocol";
import { Gaps } from "@/features/service-discovery/ui/service-facts";
import { ServiceRow } from "@/features/service-discovery/ui/service-row";
import { toProblem } from "@/protocol/problem";
import { suffices } from "@/protocol/role-order";

/** The tab "What runs here" of a server or node. */
export function ServerServices({ serverId }: { serverId: string }) {
  const t = useTranslations();
  const you = useYou();
  const isPast = usePast() !== null;
  const clusterId = useConsole((state) => state.servers[serverId]?.clusterId) ?? null;
  if (
    you &&
    !suffices(you.rights, { role: "administrator", on: clusterId ? "cluster" : "console" }, clusterId)
  )
    return <p>{t(clusterId ? "verbs.why.needs-administrator-here" : "verbs.why.needs-administrator")}</p>;
  return isPast ? (
    <p>{t("discovery.notInPast")}</p>
  ) : (
    <Queries>
      <Search key={serverId} serverId={serverId} />
    </Queries>
  );
}

function Search({ serverId }: { serverId: string }) {
  const t = useTranslations("discovery");
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ["server-services", serverId],
    queryFn: ({ signal }) =>
      callApi("listServerServices", { params: { id: serverId }, signal, seconds: INSPECTION_SECONDS }),
    staleTime: MINUTE_MS,
    refetchOnWindowFocus: false,
    retry: false,
  });
  return (
    <section aria-label={t("title")} className="flex flex-col gap-2">
      <div className="flex flex-wrap items-center gap-3">
        <Button aria-disabled={isFetching} onClick={() => void refetch({ cancelRefetch: false })}>
          {t("refresh")}
        </Button>
        {data ? (
          <span className="text-ink-soft">
            {t("found")} <Age at={data.at} ago />
          </span>
        ) : null}
        {isFetching ? (
          <span className="flex items-center gap-2">
            <Spinner /> {t("searching")}
          </span>
        ) : null}
      </div>
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {data ? <Services serverId={serverId} services={data.services} gaps={data.gaps} /> : null}
    </section>
  );
}

function Services({ serverId, services, gaps }: Discovery & { serverId: string }) {
  const t = useTranslations("discovery");
  const own = services.filter(({ isSystem }) => !isSystem);
  const system = services.filter(({ isSystem }) => isSystem);
  const list = (listed: FoundService[]) => (
    <ul className="divide-y divide-line rounded-md border border-line">
      {listed.map((service) => (
        <ServiceRow key={service.id} serverId={serverId} service={service} all={services} />
      ))}
    </ul>
  );
  return (
    <>
      {own.length > 0 ? list(own) : <p>{t("none")}</p>}
      <Gaps gaps={gaps} />
      <details>
        <summary className="cursor-pointer py-1 text-ink-soft">
          {t("system", { count: system.length })}
        </summary>
        <p className="pb-2 text-ink-soft">{t("systemNote")}</p>
        {list(system)}
      </details>
    </>
  );
}
