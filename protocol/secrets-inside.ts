import { isSecretName, MASK } from "@/protocol/secret-name";

/** Names that programs use besides those of fence agents. */
const moreNames = /pass(wd|word|phrase)?$|passw|pwd$|secret|credential|api[_-]?key|private[_-]?key/i;
export const mayBeSecret = (name: string): boolean =>
  isSecretName(name) || (moreNames.test(name) && !/bypass$/i.test(name));

/** To the end of its word or quotes: hiding too much is harmless, because it is put back letter by letter. */
const VALUE = /(?<=")(?:[^"\\]|\\.)+|(?<=')[^']+|(?:\\.|[^\s"'])(?:\\.|\S)*/y;
const REST_IN_QUOTES = { '"': /(?:[^"\\]|\\.)+/y, "'": /[^']+/y };
const IN_URL = /[^\s/]{1,500}(?=@)|(?!\d+\/)[^\s@]{1,200}(?=@)/y;

/** What may stand before a secret. Each begins at the start of a word and has a bound, so the time grows only with the text. */
const BEFORE = new RegExp(
  [
    String.raw`(?<![\w+.-])[A-Za-z][\w+.-]{0,30}://(?<user>[^\s/:@]{0,100}):`,
    String.raw`(?<=(?:^|[\s/])(?:mysql|mariadb)[\w-]{0,20})(?<client> )`,
    String.raw`(?<!\S)(?<option>-p)(?!\d+:\d|assw)["']?`,
    String.raw`\b(?<scheme>Bearer|Basic) (?=\S{6})`,
    String.raw`(?<![\w.-])(?<=(?:^|\s)(?<quote>["'])|)(?<name>[\w.-]{1,80})(?:=|": ?(?=")|(?<=--[\w.-]{1,78}) (?!-))`,
  ].join("|"),
  "g",
);

/** Where the secret is kept, or a time. */
const isHarmless = (name: string, begin: string): boolean =>
  !mayBeSecret(name) ||
  /[_.-](script|file|path|dir|stdin)$/i.test(name) ||
  (!moreNames.test(name) && /^(\/|\d{1,6}(\s|$))/.test(begin));

function readAt(form: RegExp, text: string, start: number): string | undefined {
  form.lastIndex = start;
  return form.exec(text)?.[0];
}

interface Found {
  start: number;
  secret: string;
  /** Tells the secrets of one text apart. */
  label: string;
}

function* scan(text: string): Generator<Found> {
  const search = new RegExp(BEFORE);
  let isOfClient = false;
  for (let match = search.exec(text); match; match = search.exec(text)) {
    const { user, client, option, scheme, quote, name } = match.groups ?? {};
    let start = search.lastIndex;
    let secret: string | undefined;
    let label = name ?? scheme ?? "password";
    if (client) isOfClient = true;
    else if (user !== undefined) {
      secret = readAt(IN_URL, text, start);
      label = `${user}-${readAt(/[\w.-]{0,60}/y, text, start + (secret?.length ?? 0) + 1)}`;
    } else if (scheme) secret = readAt(/[^\s"']+/y, text, start);
    else if (option) secret = isOfClient ? readAt(VALUE, text, start) : undefined;
    else if (name && !isHarmless(name, text.slice(start, start + 7))) {
      const isWhollyQuoted = (quote === '"' || quote === "'") && match[0].endsWith("=");
      if (!isWhollyQuoted && /["']/.test(text.charAt(start))) start += 1;
      secret = readAt(isWhollyQuoted ? REST_IN_QUOTES[quote] : VALUE, text, start);
    }
    if (secret === undefined) continue;
    search.lastIndex = start + secret.length;
    yield { start, secret, label: label.replace(/^-+|[^\w.-]/g, "") };
  }
}

function replaced(text: string, all: Found[], replace: (secret: string, label: string) => string): string {
  let [result, done] = ["", 0];
  for (const { start, secret, label } of all) {
    result += text.slice(done, start) + replace(secret, label);
    done = start + secret.length;
  }
  return result + text.slice(done);
}

/** The same places must be found again when dots stand in them. Where that fails, the whole text is the secret. */
function secretsIn(text: string): Found[] {
  const found = [...scan(text)];
  const again = found.length > 0 ? [...scan(replaced(text, found, () => MASK))] : [];
  const isStable =
    again.length === found.length &&
    again.every(({ secret, label }, i) => secret === MASK && label === found[i]?.label);
  return isStable && text !== MASK ? found : [{ start: 0, secret: text, label: "value" }];
}

/** Replaces the secrets inside a text, such as a container's options or a URL. */
export const replaceSecretsInside = (
  text: string,
  replace: (secret: string, label: string) => string,
): string => replaced(text, secretsIn(text), replace);

export const maskSecretsInside = (text: string): string => replaceSecretsInside(text, () => MASK);

/** The secrets of one parameter: its whole value, or those inside it. */
export const secretsOfParameter = (name: string, value: string): string[] =>
  isSecretName(name) ? [value] : secretsIn(value).map(({ secret }) => secret);
