/** The byte order of a UTF-16 text that begins with a byte order mark or an ASCII character; null: it has another encoding. */
export function utf16EncodingOf([first, second]: Uint8Array): "utf-16le" | "utf-16be" | null {
  if ((first === 0xff && second === 0xfe) || second === 0) return "utf-16le";
  return (first === 0xfe && second === 0xff) || first === 0 ? "utf-16be" : null;
}
