import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from "@/common/time-units";

const units = {
  en: { second: "s", minute: "min", hour: "h", day: "d" },
  zh: { second: "秒", minute: "分钟", hour: "小时", day: "天" },
};
type Unit = keyof (typeof units)["en"];

const wordsOf = (locale: string) => (locale.startsWith("zh") ? units.zh : units.en);

/** A number with its unit: "12.9 s", "12.9 秒". */
export const amountText = (value: number, unit: Unit, locale: string, digits = 0): string =>
  `${new Intl.NumberFormat(locale, { maximumFractionDigits: digits }).format(value)} ${wordsOf(locale)[unit]}`;

/**
 * A duration in the format of all screens, reports and messages: "0.05 s", "4.65 s", "12.9 s", "2 min 5 s", "3 h 20 min".
 */
export function durationText(ms: number, locale: string): string {
  const hundredths = Math.round(ms / 10) * 10;
  if (hundredths < 10 * SECOND_MS) return amountText(hundredths / SECOND_MS, "second", locale, 2);
  const tenths = Math.round(ms / 100) * 100;
  if (tenths < MINUTE_MS) return amountText(tenths / SECOND_MS, "second", locale, 1);
  const seconds = Math.round(ms / SECOND_MS) * SECOND_MS;
  if (seconds < HOUR_MS) return inTwo(seconds, MINUTE_MS, "minute", SECOND_MS, "second", locale);
  const minutes = Math.round(ms / MINUTE_MS) * MINUTE_MS;
  if (minutes < DAY_MS) return inTwo(minutes, HOUR_MS, "hour", MINUTE_MS, "minute", locale);
  return inTwo(Math.round(ms / HOUR_MS) * HOUR_MS, DAY_MS, "day", HOUR_MS, "hour", locale);
}

function inTwo(ms: number, large: number, many: Unit, small: number, few: Unit, locale: string): string {
  const rest = Math.round((ms % large) / small);
  const whole = amountText(Math.floor(ms / large), many, locale);
  return rest === 0 ? whole : `${whole} ${amountText(rest, few, locale)}`;
}

/** A parameter of a phrase as it is shown: a number whose name ends in `Ms` is a duration. */
export const paramText = (name: string, value: string | number, locale: string): string | number =>
  name.endsWith("Ms") && typeof value === "number" ? durationText(value, locale) : value;

export const paramTexts = (
  params: Readonly<Record<string, string | number>>,
  locale: string,
): Record<string, string | number> =>
  Object.fromEntries(Object.entries(params).map(([name, value]) => [name, paramText(name, value, locale)]));
