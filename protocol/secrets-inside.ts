import { isSecretName, MASK } from "@/protocol/secret-name";

/** Names that programs use besides those of fence agents. */
const moreNames = /pass(wd|word|phrase)|pwd$|secret|credential|api[_-]?key|private[_-]?key/i;
export const mayBeSecret = (name: string): boolean => isSecretName(name) || moreNames.test(name);

/** To the end of its word or quotes: hiding too much is harmless, because it is put back letter by letter. */
const VALUE = String.raw`(?<=")(?:[^"\\]|\\.)+|(?<=')[^']+|(?:\\.|[^\s"'])(?:\\.|\S)*`;
const NAME = String.raw`(?=[\w.-]{0,60}(?:pass|pwd|secret|token|key|community|credential))[\w.-]{1,80}`;

/** What stands before a secret, and the secret. Each match begins at the start of a word, so the time grows only with the text. */
const forms = new RegExp(
  [
    String.raw`(?<![\w+.-])[a-z][\w+.-]{0,30}://[^\s/:@]*:([^\s/]+)(?=@)`,
    String.raw`(?<!\S)"(${NAME})=((?:[^"\\]|\\.)+)`,
    `(?<!\\S)'(${NAME})=([^']+)`,
    String.raw`(?<![\w.-])(${NAME})(?:=|":\s*(?=")|(?<=--\S{1,80})\s+(?!-))["']?(${VALUE})`,
    String.raw`\b(?:Bearer|Basic) ([\w+/=.~•*-]{6,})`,
    String.raw`\b(?:mysql|mariadb)[^|;&]{0,200}? -p["']?(${VALUE})`,
  ].join("|"),
  "gi",
);

/** A switch, a time, or where the secret is kept. */
const isHarmless = (name: string, value: string): boolean =>
  !mayBeSecret(name) ||
  /[_.-](script|file|path|dir|stdin)$/i.test(name) ||
  (!moreNames.test(name) && /^(\/|\d{1,6}$)/.test(value));

/**
 * Replaces the secrets inside a text, such as a container's options or a URL. `label` is the name before the secret, or
 * "password".
 */
export function replaceSecretsInside(
  text: string,
  replace: (secret: string, label: string) => string,
): string {
  let [result, done] = ["", 0];
  const search = new RegExp(forms);
  for (let match = search.exec(text); match; match = search.exec(text)) {
    const [secret = "", name] = match
      .slice(1)
      .filter((group) => group !== undefined)
      .reverse();
    const start = search.lastIndex - secret.length;
    // What follows a harmless name may contain a secret itself.
    if (name !== undefined && isHarmless(name, secret)) search.lastIndex = start;
    else {
      result += text.slice(done, start) + replace(secret, name?.replace(/^-+/, "") ?? "password");
      done = search.lastIndex;
    }
  }
  return result + text.slice(done);
}

export const maskSecretsInside = (text: string): string => replaceSecretsInside(text, () => MASK);

/** The secrets of one parameter: its whole value, or those inside it. */
export function secretsOfParameter(name: string, value: string): string[] {
  if (isSecretName(name)) return [value];
  const found: string[] = [];
  replaceSecretsInside(value, (secret) => {
    found.push(secret);
    return secret;
  });
  return found;
}
