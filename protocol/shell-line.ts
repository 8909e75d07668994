const quoted = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** A line of a script that is shown to the user. Every inserted value is quoted as one word, a list as several. */
export const sh = (parts: TemplateStringsArray, ...values: (string | readonly string[])[]): string =>
  values.reduce<string>((line, value, index) => {
    const words = [value].flat().map(quoted).join(" ");
    return (words === "" ? line.trimEnd() : line + words) + parts[index + 1];
  }, parts[0] ?? "");

/** A quoted word of the shell that reads a resource's parameter. */
export const parameterWord = (resource: string, name: string): string =>
  `"$(${sh`crm_resource --resource ${resource} --get-parameter ${name}`})"`;
