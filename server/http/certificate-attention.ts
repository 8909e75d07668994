import { X509Certificate } from "node:crypto";
import type { Attention } from "@/protocol/attention";
import { certificateExpiry } from "@/protocol/certificate-expiry";
import { phrase } from "@/protocol/phrase";

/** An item if the certificate that browsers get from `file` needs renewal. */
export function certificateAttention(file: string, pem: string, now: number): Attention[] {
  const expiry = certificateExpiry(new X509Certificate(pem), now);
  if (!expiry) return [];
  return [
    {
      id: "console-certificate:console",
      kind: "console-certificate",
      level: "at-risk",
      about: { kind: "console", name: "console" },
      phrase: phrase(`attention.certificate-${expiry.state}`, { file, date: expiry.date }),
      causes: [],
      since: null,
      remedies: [],
      acknowledged: null,
    },
  ];
}
