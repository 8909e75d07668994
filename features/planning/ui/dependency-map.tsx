"use client";
import { useQuery } from "@tanstack/react-query";
import { useId, useMemo } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { mapLayout } from "@/features/planning/model/map-layout";
import { mainGroupOf } from "@/protocol/application-service";
import type { ClusterState } from "@/protocol/console-state";
import type { GroupRule } from "@/protocol/dependencies";
import { toProblem } from "@/protocol/problem";

/** Groups with their resources in start order, and arrows for the rules between them. */
export function DependencyMap({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("dependencyMap");
  const { data: rules, error } = useQuery({
    queryKey: ["group-rules", cluster.id, cluster.revision],
    queryFn: ({ signal }) => callApi("listGroupRules", { params: { id: cluster.id }, signal }),
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!rules) return <Spinner />;
  const wholeOf = (group: string) => mainGroupOf(cluster, group);
  const linked = new Set(rules.flatMap(({ from, to }) => [from.group, to.group]).map(wholeOf));
  const others = Object.keys(cluster.groups).filter((name) => wholeOf(name) === name && !linked.has(name));
  return (
    <>
      <p>
        {t(rules.length > 0 ? "intro" : "none")} {t("howToAdd")}
      </p>
      {rules.length > 0 ? <Picture cluster={cluster} rules={rules} /> : null}
      {others.length > 0 ? <h2 className="font-semibold">{t("independent")}</h2> : null}
      <div className="flex flex-wrap items-start gap-3">
        {others.map((name) => (
          <div key={name} className="w-[230px]">
            <GroupBox cluster={cluster} name={name} />
          </div>
        ))}
      </div>
    </>
  );
}

function Picture({ cluster, rules }: { cluster: ClusterState; rules: readonly GroupRule[] }) {
  const t = useTranslations("dependencyMap");
  const { groups } = cluster;
  const { width, height, boxes, arrows } = useMemo(() => {
    const names = [...new Set(rules.flatMap(({ from, to }) => [from.group, to.group]))];
    return mapLayout(
      names.map((name) => ({ name, members: groups[name]?.resources.length ?? 0 })),
      rules,
    );
  }, [groups, rules]);
  const head = useId();
  return (
    <figure aria-label={t("title")} className="shrink-0 overflow-x-auto">
      <div className="relative" style={{ width, height }}>
        <svg width={width} height={height} aria-hidden="true" className="absolute">
          <marker id={head} markerWidth={8} markerHeight={8} refX={8} refY={4} orient="auto">
            <path d="M0,0 L8,4 L0,8 z" className="fill-ink-soft" />
          </marker>
          {arrows.map(({ key, points, rules: own }) => (
            <polyline
              key={key}
              points={points}
              fill="none"
              strokeWidth={1.5}
              markerEnd={`url(#${head})`}
              strokeDasharray={own.some(({ isMandatory }) => isMandatory) ? undefined : "5 4"}
              className={own.some(({ kind }) => kind === "apart") ? "stroke-warn" : "stroke-ink-soft"}
            />
          ))}
        </svg>
        {boxes.map(({ name, area }) => (
          <div key={name} className="absolute" style={area}>
            <GroupBox cluster={cluster} name={name} />
          </div>
        ))}
        {arrows.map(({ key, label, rules: own }) => (
          <ul key={key} className="absolute flex flex-col justify-center text-center text-xs" style={label}>
            {own.map(({ id, kind, isMandatory, from, to }) => (
              <li key={`${id} ${from.object} ${to.object}`} title={id} className="break-words bg-surface">
                {t(`${isMandatory ? "must" : "should"}.${kind}`, { one: from.object, other: to.object })}
              </li>
            ))}
          </ul>
        ))}
      </div>
    </figure>
  );
}

function GroupBox({ cluster, name }: { cluster: ClusterState; name: string }) {
  const group = cluster.groups[name];
  const link = (kind: "group" | "resource", object: string) => (
    <Link
      href={addressOf({ kind, clusterId: cluster.id, name: object })}
      title={object}
      className="truncate hover:underline"
    >
      {object}
    </Link>
  );
  return (
    <section aria-label={name} className="h-full rounded-md border border-line-strong bg-raised px-2 py-1">
      <div className="flex h-[24px] items-center justify-between gap-2 whitespace-nowrap font-semibold">
        {link("group", name)}
        <StateBadge kind="group" state={group?.state ?? "unknown"} />
      </div>
      <p className="h-[22px] truncate border-line border-b text-ink-soft text-xs">
        {group?.nodes.join(", ")}
      </p>
      <ol>
        {group?.resources.map((resource, index) => (
          <li key={resource} className="flex h-[24px] items-center gap-2">
            <span className="text-ink-soft">{index + 1}</span>
            {link("resource", resource)}
          </li>
        ))}
      </ol>
    </section>
  );
}
