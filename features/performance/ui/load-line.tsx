"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { Meter } from "@/components/ui/meter";

/** Processor and memory of a node in its last minute. Nothing while its agent is silent. */
export function LoadLine({ serverId }: { serverId: string }) {
  const t = useTranslations("nodePerformance");
  const load = useConsole(({ servers }) => {
    const server = servers[serverId];
    return server?.connection === "connected" ? server.report?.load : undefined;
  });
  if (!load) return null;
  const figures = [
    ["cpu", load.cpuPercent],
    ["memory", load.memoryTotal > 0 ? (load.memoryUsed / load.memoryTotal) * 100 : null],
  ] as const;
  return (
    <span data-load className="grid grid-cols-2 gap-2 text-[11px] text-ink-soft" title={t("lastMinute")}>
      {figures.map(([name, percent]) =>
        percent === null ? null : (
          <span key={name} className="min-w-0">
            <span className="block truncate leading-3">
              {t(`short.${name}`, { percent: Math.round(percent) })}
            </span>
            <Meter percent={percent} className="h-0.5" />
          </span>
        ),
      )}
    </span>
  );
}
