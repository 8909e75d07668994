import { createTranslator } from "use-intl/core";
import { en } from "@/components/i18n/en/messages";
import { languageTags } from "@/components/i18n/language";
import { phraseKey } from "@/components/i18n/phrase-key";
import { plainTexts } from "@/components/i18n/plain-texts";
import { zh } from "@/components/i18n/zh/messages";
import { type Message, withinBytes } from "@/features/notifications/channels/channel";
import type { NotificationRule } from "@/features/notifications/protocol";
import type { Alert, NotifiedIncident, Telling } from "@/features/notifications/server/alert";
import { FLAPPING_WITHIN } from "@/features/notifications/server/conclude-alerts";
import { durationText } from "@/protocol/duration-text";
import type { Phrase } from "@/protocol/problem";

type Rendered = Pick<Message, "title" | "text">;
type Look = Pick<NotificationRule, "language" | "timeZone">;

const texts = { en: plainTexts(en), zh: plainTexts(zh) };
/** A message that is sent so much later says that the console was off. */
const LATE_MS = 5 * 60_000;
const MOST_IN_TITLE = 2;
const LINE_BYTES = 1000;
const DETAILS_BYTES = 2500;

/** Nodes' texts have any length, and a line break in one could pass as another message. */
const oneLine = (text: string) => withinBytes(text, LINE_BYTES).replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]+/gu, " ");

/** A message in the words and times of a channel. */
export function renderMessage(telling: Telling, cluster: string, look: Look): Rendered {
  const words = new Words(look);
  const { alert, part, at } = telling;
  const lines = part === "end" ? words.end(telling) : words.begin(alert);
  if (part === "again") lines.push(words.flapping(alert));
  const [first = "", ...rest] = lines;
  const causes = part === "end" ? [] : alert.causes.map(words.phrase);
  const isLate = part !== "end" && alert.refusedAt - alert.begin > LATE_MS && alert.incidents.length > 0;
  const details = withinBytes([...rest, ...causes].filter(Boolean).map(oneLine).join("\n"), DETAILS_BYTES);
  return {
    title: oneLine(`[${cluster}] ${first}`),
    text: [details, words.happened(at), isLate ? words.t("late") : ""].filter(Boolean).join("\n"),
  };
}

export const renderMergedTitle = (title: string, count: number, look: Look): string =>
  new Words(look).t("merged", { title, count });

export function renderTest({ language, timeZone }: Look, now: number): Rendered {
  const words = new Words({ language, timeZone });
  return { title: words.t("test"), text: [words.t("testText"), words.happened(now)].join("\n") };
}

class Words {
  readonly t;
  readonly #phrases;
  readonly #tag: string;
  readonly #timeZone: string;

  constructor({ language, timeZone }: Look) {
    const [locale, messages] = [languageTags[language], texts[language]];
    this.t = createTranslator({ locale, messages, namespace: "notifications.message" });
    this.#phrases = createTranslator({ locale, messages, namespace: "phrases" });
    this.#tag = locale;
    this.#timeZone = timeZone;
  }

  /** In the sender's English where there are no other words. */
  phrase = ({ code, params, fallback }: Phrase): string => {
    const key = phraseKey(code) as "phrases";
    return this.#phrases.has(key) ? this.#phrases(key, params) : fallback;
  };

  begin(alert: Alert): string[] {
    if (alert.phrases.length > 0) return alert.phrases.map(this.phrase);
    return alert.incidents.slice(-1).flatMap((incident) => this.#failure(incident));
  }

  /** What failed and the first groups in one line, as that may be all that a phone shows. */
  #failure(incident: NotifiedIncident): string[] {
    const { groups } = incident;
    const what = this.#cause(incident);
    const went = groups.map(({ name: group, from, to, outageMs }) => {
      if (to === null) return this.t("notBack", { group });
      const away =
        outageMs === null ? this.t("awayUnknown") : this.t("away", { time: this.#duration(outageMs) });
      return this.t(from === to ? "restarted" : "moved", { group, to, away });
    });
    if (went.length === 0) went.push(this.t("noService"));
    return [[what, ...went.slice(0, MOST_IN_TITLE)].join(" "), ...went.slice(MOST_IN_TITLE)];
  }

  #cause({ kind, subject, node, network }: NotifiedIncident): string {
    if (network !== null) return this.t("networkLost", { node: node ?? subject, network });
    if (kind === "node") return this.t("nodeFailed", { node: subject });
    return this.t("resourceFailed", { resource: subject, node: node ?? "?" });
  }

  end({ alert, remaining, standby, at }: Telling): string[] {
    const lines = alert.flapping ? this.#quiet(alert) : this.#recovery(alert, standby, at);
    if (remaining.length > 0) lines.push(this.t("remaining"), ...remaining.map(this.phrase));
    return lines;
  }

  #recovery(alert: Alert, standby: string[], at: number): string[] {
    if (alert.kind === "service-down" && alert.groups.length > 0)
      return [alert.groups.map((group) => this.#served(group, alert, at)).join(" ")];
    if (alert.phrases.length > 0)
      return [this.t("solved", { what: alert.phrases.map(this.phrase).join(" ") })];
    const incident = alert.incidents.at(-1);
    const back =
      incident?.kind === "node"
        ? this.t("nodeBack", { node: incident.subject })
        : this.t("resourceBack", { resource: incident?.subject ?? "" });
    const again = standby.length > 0 ? this.t("standby", { groups: standby.join(", ") }) : "";
    return [`${back} ${again}`.trim()];
  }

  #served(group: string, { incidents, begin }: Alert, at: number): string {
    const told = incidents.flatMap(({ groups }) => groups).findLast(({ name }) => name === group);
    const time = this.#duration(told?.outageMs ?? at - begin);
    return told?.to ? this.t("servedOn", { group, to: told.to, time }) : this.t("served", { group, time });
  }

  flapping = ({ count }: Alert) => this.t("again", { count, minutes: FLAPPING_WITHIN / 60_000 });

  #quiet({ phrases, incidents, count, begin, last }: Alert): string[] {
    const what = phrases.length > 0 ? phrases.map(this.phrase).join(" ") : (incidents.at(-1)?.subject ?? "");
    return [
      this.t("quiet", { what, minutes: FLAPPING_WITHIN / 60_000 }),
      this.t("happenedTimes", { count, from: this.#instant(begin), to: this.#instant(last) }),
    ];
  }

  happened = (at: number) => this.t("happened", { at: this.#instant(at) });

  #duration = (ms: number) => durationText(ms, this.#tag);

  #instant = (at: number) =>
    new Intl.DateTimeFormat(this.#tag, {
      year: "numeric",
      month: "short",
      day: "numeric",
      hour: "2-digit",
      minute: "2-digit",
      second: "2-digit",
      hour12: false,
      timeZone: this.#timeZone,
      timeZoneName: "short",
    }).format(at);
}
