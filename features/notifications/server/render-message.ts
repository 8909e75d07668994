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
import { durationText, paramTexts } from "@/protocol/duration-text";
import type { Phrase } from "@/protocol/problem";

type Rendered = Pick<Message, "title" | "text">;
type Look = Pick<NotificationRule, "language" | "timeZone">;

const texts = { en: plainTexts(en), zh: plainTexts(zh) };
/** A message that is sent so much later says that the console was off. */
const LATE_MS = 5 * 60_000;
const MOST_IN_TITLE = 2;
/** How late the console may see that a group serves again. */
const WATCHED_WITHIN_MS = 5000;
const LINE_BYTES = 1000;
const DETAILS_BYTES = 2500;

/** Nodes' texts have any length, and a line break in one could pass as another message. */
const oneLine = (text: string) => withinBytes(text, LINE_BYTES).replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]+/gu, " ");

/** The first sentences as one line, and the others one per line. */
const withTitle = (sentences: readonly string[], count: number): string[] => [
  sentences.slice(0, count).join(" "),
  ...sentences.slice(count),
];

/** A message in the words and times of a channel. */
export function renderMessage(telling: Telling, cluster: string, look: Look): Rendered {
  const words = new Words(look);
  const { alert, part, at } = telling;
  const lines = part === "end" ? words.end(telling) : words.begin(alert);
  if (part === "again") lines.push(words.flapping(alert));
  const [first = "", ...rest] = lines;
  const causes = part === "end" ? [] : alert.causes.map(words.phrase);
  const isLate = part !== "end" && alert.refusedAt - alert.begin > LATE_MS && alert.incidents.length > 0;
  const distinct = new Set([...rest, ...causes].filter(Boolean).map(oneLine));
  const details = withinBytes([...distinct].join("\n"), DETAILS_BYTES);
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
    if (!this.#phrases.has(key)) return fallback;
    const text = this.#phrases(key, paramTexts(params, this.#tag));
    // A phrase that an earlier version stored may lack a parameter. The translator then returns its key.
    return text.startsWith("phrases.") ? fallback : text;
  };

  begin({ phrases, incidents }: Alert): string[] {
    const incident = incidents.at(-1);
    const [first, ...others] = phrases;
    if (!first) return incident ? this.#failure(incident) : [];
    const isNamed = incident?.kind !== "node" || first.params.node === incident.subject;
    const title = isNamed ? this.phrase(first) : `${this.#cause(incident)} ${this.phrase(first)}`;
    return [title, ...others.map(this.phrase)];
  }

  /** What failed and the first groups in one line, as that may be all that a phone shows. */
  #failure(incident: NotifiedIncident): string[] {
    const { groups } = incident;
    const what = this.#cause(incident);
    const went = groups.map(({ name: group, from, to, outageMs, waited }) => {
      if (waited) return this.t("waited", { group, time: this.#duration(outageMs ?? 0) });
      if (to === null) return this.t("notBack", { group });
      const away =
        outageMs === null ? this.t("awayUnknown") : this.t("away", { time: this.#duration(outageMs) });
      return this.t(from === to ? "restarted" : "moved", { group, to, away });
    });
    if (went.length === 0) went.push(this.t("noService"));
    return withTitle([what, ...went], 1 + MOST_IN_TITLE);
  }

  #cause({ kind, subject, node, network, fencedBy }: NotifiedIncident): string {
    if (fencedBy) return this.t("nodeFenced", { user: fencedBy, node: subject });
    if (network !== null) return this.t("networkLost", { node: node ?? subject, network });
    if (kind === "node") return this.t("nodeFailed", { node: subject });
    return this.t("resourceFailed", { resource: subject, node: node ?? "?" });
  }

  end(telling: Telling): string[] {
    const { alert, remaining } = telling;
    const lines = alert.flapping ? this.#quiet(alert) : this.#recovery(telling);
    if (remaining.length > 0) lines.push(this.t("remaining"), ...remaining.map(this.phrase));
    return lines;
  }

  #recovery({ alert, standby, servingSince }: Telling): string[] {
    if (servingSince) {
      const served = Object.entries(servingSince).map(([group, since]) => this.#served(group, alert, since));
      return withTitle(served, MOST_IN_TITLE);
    }
    if (alert.phrases.length > 0)
      return alert.phrases.map((each) => this.t("solved", { what: this.phrase(each) }));
    const incident = alert.incidents.at(-1);
    const back =
      incident?.kind === "node"
        ? this.t("nodeBack", { node: incident.subject })
        : this.t("resourceBack", { resource: incident?.subject ?? "" });
    const again = standby.length > 0 ? this.t("standby", { groups: standby.join(", ") }) : "";
    return [`${back} ${again}`.trim()];
  }

  /** The nodes' records are more exact than the console's, but lack the time in which all nodes were off. */
  #served(group: string, { incidents, items, begin }: Alert, since: number | null): string {
    if (since === null) return this.t("notServed", { group });
    // The console's own network may have failed, while clients were served.
    if (incidents.length === 0 && items.every((id) => id.startsWith("cluster-silent:")))
      return this.t("answers", { group, time: this.#duration(since - begin) });
    const told = incidents.flatMap(({ groups }) => groups).findLast(({ name }) => name === group);
    const [recorded, watched] = [told?.outageMs ?? null, since - begin];
    const time = this.#duration(
      recorded === null || watched > recorded + WATCHED_WITHIN_MS ? watched : recorded,
    );
    return told?.to ? this.t("servedOn", { group, to: told.to, time }) : this.t("served", { group, time });
  }

  flapping = ({ count }: Alert) => this.t("again", { count, minutes: FLAPPING_WITHIN / 60_000 });

  #quiet({ phrases, incidents, count, begin, last }: Alert): string[] {
    const what = phrases[0] ? this.phrase(phrases[0]) : (incidents.at(-1)?.subject ?? "");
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
