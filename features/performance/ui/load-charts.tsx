"use client";
import { useLocale, useTranslations } from "use-intl";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { type Line, TimeChart } from "@/components/ui/time-chart";
import { isLow } from "@/features/performance/model/disk-forecast";
import { GAP_FROM_MS, type LoadSample } from "@/features/performance/protocol";

interface Props {
  samples: readonly LoadSample[];
  last: LoadSample;
  from: number;
  to: number;
}

const percent = (value: number): string => `${Math.round(value)} %`;
const usedPercent = (disk: LoadSample["fileSystems"][number] | undefined): number | null =>
  disk && disk.size > 0 ? 100 * (1 - disk.free / disk.size) : null;

export function LoadCharts({ last, ...period }: Props) {
  const t = useTranslations("nodePerformance");
  const locale = useLocale();
  const shown = { ...period, timeLabel: t("time"), gapMs: GAP_FROM_MS, leastTop: 1024 };
  const size = (bytes: number) => sizeText(bytes, locale);
  const rate = (bytes: number) => `${size(bytes)}/s`;
  const line = (
    field: Exclude<keyof LoadSample, "at" | "memoryTotal" | "fileSystems">,
  ): Line<LoadSample> => ({
    label: t(`line.${field}`),
    value: (sample) => sample[field],
  });
  const mountPoints = new Set(
    shown.samples.flatMap(({ fileSystems }) => fileSystems.map((each) => each.mountPoint)),
  );
  const space = [...mountPoints].map(
    (label): Line<LoadSample> => ({
      label,
      value: ({ fileSystems }) => usedPercent(fileSystems.find((each) => each.mountPoint === label)),
    }),
  );
  return (
    <div className="grid grid-cols-1 gap-3 lg:grid-cols-2">
      <TimeChart {...shown} title={t("cpu")} lines={[line("cpuPercent")]} text={percent} top={100} />
      <TimeChart
        {...shown}
        title={t("memory")}
        lines={[line("memoryUsed")]}
        text={size}
        top={last.memoryTotal}
      />
      <TimeChart {...shown} title={t("network")} lines={[line("received"), line("sent")]} text={rate} />
      <TimeChart {...shown} title={t("disks")} lines={[line("diskRead"), line("diskWritten")]} text={rate} />
      <TimeChart {...shown} title={t("space")} lines={space} text={percent} top={100} />
      <div className="rounded-md border border-line p-2">
        <PlainTable headings={[t("column.mountPoint"), t("column.size"), t("column.free")]}>
          {last.fileSystems.map((disk) => (
            <tr key={disk.mountPoint} className="border-line border-t">
              <td className="break-all py-1">{disk.mountPoint}</td>
              <td>{size(disk.size)}</td>
              <td className={isLow(disk) ? "font-semibold text-warn" : undefined}>{size(disk.free)}</td>
            </tr>
          ))}
        </PlainTable>
      </div>
    </div>
  );
}
