import type { Inspection } from "@/features/load-balancing/protocol";
import { certificateExpiry } from "@/protocol/certificate-expiry";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Certificates that need renewal, or that differ from the first server's. `found` is by node. */
export function certificateWarnings(
  found: ReadonlyMap<string, Pick<Inspection, "certificates">>,
  now: number,
): Phrase[] {
  const all = [...found].flatMap(([node, { certificates = [] }]) =>
    certificates.map((each) => ({ node, ...each })),
  );
  return all.flatMap(({ node, path, fingerprint, ...validity }) => {
    const expiry = certificateExpiry(validity, now);
    const first = all.find((each) => each.path === path);
    return [
      ...(expiry ? [phrase(`farm.certificate-${expiry.state}`, { node, path, date: expiry.date })] : []),
      ...(first && first.fingerprint !== fingerprint
        ? [phrase("farm.certificate-differs", { node, path, other: first.node })]
        : []),
    ];
  });
}
