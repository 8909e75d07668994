import { utf16EncodingOf } from "@/protocol/utf-16";

/** The console accepts requests of 1 MiB. */
const SENT_BYTES_MAX = 1_000_000;
/** Larger files are not read: even without indentation they would not fit. */
const FILE_BYTES_MAX = 10 * SENT_BYTES_MAX;

export type FileText = { text: string } | { fault: "tooLarge" | "unreadable" };

/** A JSON file in UTF-8 or UTF-16, as Windows saves it, without its indentation. */
export async function readFileText(file: Blob): Promise<FileText> {
  if (file.size > FILE_BYTES_MAX) return { fault: "tooLarge" };
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const decoded = new TextDecoder(utf16EncodingOf(bytes) ?? "utf-8", { fatal: true }).decode(bytes);
    // A string in JSON cannot contain a line break, so no value changes.
    const text = decoded.replace(/\r?\n[ \t]*/g, "\n");
    return new Blob([JSON.stringify(text)]).size > SENT_BYTES_MAX ? { fault: "tooLarge" } : { text };
  } catch {
    return { fault: "unreadable" };
  }
}
