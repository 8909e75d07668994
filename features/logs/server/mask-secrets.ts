import { maskKeyLines, maskKeys, maskKeysInOutput } from "@/features/logs/model/private-keys";
import { LOG_TEXT_MAX } from "@/features/logs/protocol";
import { MASK } from "@/protocol/secret-name";
import { mayBeSecret } from "@/protocol/secrets-inside";

/** Shorter values stand in other words by chance. */
const SHORTEST = 4;
const MARGIN_STEP = 256;

// Clients choose what services log, and the console masks every line that it shows: each expression below must take
// time in proportion to the line. So a match begins at the start of a word only, and looks ahead instead of trying again.

/** `name=value`, `"name": "value"` and `--name value`, where the name may be a secret's. */
const named =
  /(?<![\w.-])(?=[\w.-]*(?:pass|pwd|secret|token|key|community|credential))([\w.-]+)(["']?\s*[=:]\s*|(?=\s)(?<=--\S+)\s+)("(?:[^"\\]|\\.)*"|'[^']*'|[^\s"',;&)\]}]+)/gi;
/** Corosync's `token: 1000` is a time. */
const isTime = (name: string, value: string) => /token/i.test(name) && /^\d{1,6}$/.test(value);

/** What is a secret by its form, whatever stands before it. */
const forms: readonly (readonly [RegExp, string])[] = [
  [/\b(Bearer|Basic|Digest)\s+[A-Za-z0-9+/=._~-]{8,}/gi, `$1 ${MASK}`],
  [/\b(\w+:\/\/[^\s/:@]*):[^\s/@]+@/g, `$1:${MASK}@`],
  // Pacemaker's log tells each change of its configuration, by value.
  [
    /(<nvpair\b[^<>]*\bname="(?=[^"]*(?:pass|secret|token|key|community))[^"]*"[^<>]*\bvalue=")[^"]*/gi,
    `$1${MASK}`,
  ],
  [/(nvpair\[@id='[^']*'\]\S*\s+@value=).*/g, `$1${MASK}`],
  // Tokens of this console, and what begins as signed ones (JWT) do.
  [/\bus[tj]1[._][\w.-]{20,}/g, MASK],
  [/\beyJ[\w-]{8}[\w.-]*/g, MASK],
];

const inXml = (value: string) =>
  value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");
const inJson = (value: string) => JSON.stringify(value).slice(1, -1);
/** How a value may stand in a log. */
const spellings = [(value: string) => value, encodeURIComponent, inXml, inJson];

export interface Mask {
  (text: string): string;
  /** Characters to drop beside a cut. Always the same number: masking only a matching part would confirm guesses. */
  margin: number;
}

/** Replaces in texts what is known to be secret, and what looks like it. */
export function secretMask(known: Iterable<string>): Mask {
  const values = [...new Set(known)]
    .filter((value) => value.length >= SHORTEST)
    // The longer first: one may be part of another.
    .sort((a, b) => b.length - a.length)
    .flatMap((value) => [...new Set(spellings.map((spell) => spell(value)))]);
  const mask = (text: string) => {
    let masked = values.reduce((before, value) => before.replaceAll(value, MASK), text);
    masked = maskKeys(masked);
    for (const [form, by] of forms) masked = masked.replace(form, by);
    return masked.replace(named, (all, name: string, between: string, value: string) =>
      mayBeSecret(name) && !isTime(name, value)
        ? `${name}${between}${/^["']/.exec(value)?.[0] ?? ""}${MASK}${/["']$/.exec(value)?.[0] ?? ""}`
        : all,
    );
  };
  const longest = values.reduce((most, { length }) => Math.max(most, length), 1);
  return Object.assign(mask, { margin: Math.ceil(longest / MARGIN_STEP) * MARGIN_STEP });
}

/** Values as JSON for people to read: each text masked, and left out where it stands under a secret's name. */
export const maskedJson = (values: unknown, mask: (text: string) => string): string =>
  JSON.stringify(
    values ?? null,
    (name, value) => {
      if (typeof value !== "string" || value === "") return value;
      return mayBeSecret(name) ? MASK : mask(value);
    },
    1,
  );

/**
 * Masks the lines of one node, then cuts them to their limit, because a mask can be longer than its secret.
 * Where the agent has cut a line, the end may be half of a secret, and is dropped.
 */
export function maskLines<T extends { program: string; text: string }>(lines: readonly T[], mask: Mask): T[] {
  return maskKeyLines(lines).map((line, index) => {
    const text = mask(line.text);
    const wasCut = (lines[index]?.text.length ?? 0) >= LOG_TEXT_MAX && text !== MASK;
    return { ...line, text: (wasCut ? `${text.slice(0, -mask.margin)}…` : text).slice(0, LOG_TEXT_MAX) };
  });
}

/** The same for a program's output, of which the agent keeps the end. */
export function maskOutput(output: string, mask: Mask): string {
  const text = mask(maskKeysInOutput(output));
  return output.length >= LOG_TEXT_MAX ? `…${text.slice(mask.margin)}` : text;
}
