/** Without the spaces and slashes that people add. */
export const typedPath = (text: string): string =>
  text
    .trim()
    .replace(/\/+/g, "/")
    .replace(/(.)\/$/, "$1");

export const typedList = (text: string, separator: RegExp): string[] =>
  text
    .split(separator)
    .map((each) => each.trim())
    .filter(Boolean);
