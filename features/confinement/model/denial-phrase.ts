import { isOfFile } from "@/features/confinement/model/cure";
import type { Denial } from "@/features/confinement/protocol";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** What was denied, without users' text: viewers and notifications get this sentence. */
export function denialPhrase(denial: Denial): Phrase {
  const { port, permissions, type, kind } = denial;
  if (port !== null && permissions.includes("name_bind"))
    return phrase("denial.listen", { port: String(port) });
  if (port !== null && permissions.includes("name_connect"))
    return phrase("denial.connect", { port: String(port) });
  if (!isOfFile(denial)) return phrase("denial.other", { permissions: permissions.join(", "), kind });
  return type ? phrase("denial.labelled-file", { type }) : phrase("denial.file");
}
