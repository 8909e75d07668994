"use client";
import { useEffect, useRef } from "react";
import uPlot from "uplot";
import { useAppliedTheme } from "@/components/ui/use-applied-theme";
import "uplot/dist/uPlot.min.css";
import { useLocale } from "use-intl";

export interface Line<Sample> {
  label: string;
  value: (sample: Sample) => number | null;
}

interface Props<Sample> {
  title: string;
  timeLabel: string;
  samples: readonly Sample[];
  lines: readonly Line<Sample>[];
  from: number;
  to: number;
  /** Samples that are further apart are not connected. */
  gapMs: number;
  text: (value: number) => string;
  /** The end of the scale; by default the next power of two from `leastTop` on. */
  top?: number;
  leastTop: number;
}

const HEIGHT = 150;
/** Whole minutes, as the labels have no seconds. */
const TICKS_MS = [1, 2, 5, 10, 15, 30, 60, 120, 180, 240, 360, 720].map((minutes) => minutes * 60_000);
const colours = ["--accent", "--warn", "--good", "--pause", "--bad", "--ink"];

/** Lines over time. The legend shows the values under the pointer, otherwise the last ones. */
export function TimeChart<Sample extends { at: number }>(props: Props<Sample>) {
  const { title, timeLabel, samples, lines, from, to, gapMs, text, top, leastTop } = props;
  const locale = useLocale();
  const theme = useAppliedTheme();
  const place = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: lines and texts change only with samples and language
  useEffect(() => {
    const holder = place.current;
    if (!holder) return;
    const colour = (name = "") => getComputedStyle(holder).getPropertyValue(name);
    const axis = {
      stroke: colour("--ink-soft"),
      grid: { stroke: colour("--line"), width: 1 },
      ticks: { show: false },
    };
    const time = new Intl.DateTimeFormat(locale, { timeStyle: "short", hourCycle: "h23" }).format;
    const legend =
      (format: typeof text): uPlot.Series.Value =>
      ({ data }, _value, series, index) => {
        const value = data[series]?.[index ?? data[0].length - 1];
        return typeof value === "number" ? format(value) : "–";
      };
    const options: uPlot.Options = {
      width: holder.clientWidth,
      height: HEIGHT,
      ms: 1,
      cursor: { y: false, drag: { x: false } },
      scales: {
        x: { range: () => [from, to] },
        y: { range: (_self, _min, max) => [0, top ?? 2 ** Math.ceil(Math.log2(Math.max(leastTop, max)))] },
      },
      axes: [
        { ...axis, size: 28, incrs: TICKS_MS, values: (_self, splits) => splits.map((at) => time(at)) },
        {
          ...axis,
          size: 76,
          splits: (_self, _axis, _min, max) => [0, max / 2, max],
          values: (_self, splits) => splits.map(text),
        },
      ],
      series: [
        { label: timeLabel, value: legend(time) },
        ...lines.map(({ label }, index) => ({
          label,
          value: legend(text),
          width: 1.5,
          points: { show: true, size: 2 },
          stroke: colour(colours[index % colours.length]),
        })),
      ],
    };
    const chart = new uPlot(options, withGaps(samples, lines, gapMs), holder);
    const sized = new ResizeObserver(() => chart.setSize({ width: holder.clientWidth, height: HEIGHT }));
    sized.observe(holder);
    return () => {
      sized.disconnect();
      chart.destroy();
    };
  }, [samples, from, to, locale, theme]);
  return (
    <section aria-label={title} className="overflow-hidden rounded-md border border-line p-2">
      <h2 className="font-semibold">{title}</h2>
      <div ref={place} className="min-h-44" />
    </section>
  );
}

/** A null between two samples interrupts the line. */
function withGaps<Sample extends { at: number }>(
  samples: readonly Sample[],
  lines: readonly Line<Sample>[],
  gapMs: number,
): uPlot.AlignedData {
  const points = samples.flatMap((sample, index) => {
    const { at } = sample;
    const isAfterGap = at - (samples[index - 1]?.at ?? at) > gapMs;
    return [...(isAfterGap ? [{ at: at - 1, sample: null }] : []), { at, sample }];
  });
  return [
    points.map(({ at }) => at),
    ...lines.map(({ value }) => points.map(({ sample }) => sample && value(sample))),
  ];
}
