/** The last name of an encoded path, for people. Names that are not UTF-8 are usually GBK here, or else Latin-1. */
export function fileNameOf(path: string): string {
  const encoded = path.slice(path.lastIndexOf("/") + 1).match(/%..|./g) ?? [];
  const bytes = Uint8Array.from(encoded, (each) =>
    each.length === 1 ? each.charCodeAt(0) : Number.parseInt(each.slice(1), 16),
  );
  for (const encoding of ["utf-8", "gb18030"]) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // It is in another encoding.
    }
  }
  return new TextDecoder("latin1").decode(bytes);
}
