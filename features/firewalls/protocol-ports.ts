import type { z } from "zod";
import { clientPortsSchema } from "@/features/firewalls/protocol";

/** Reads a list such as `80, 443, 8000-8010, UDP 53`; null: it is none. */
export function parsePorts(text: string): z.infer<typeof clientPortsSchema> | null {
  const entries = text
    .toLowerCase()
    .split(/[,，]/)
    .filter((entry) => entry.trim() !== "");
  const ports = entries.map((entry) => {
    const [, protocol = "tcp", first, last = first] =
      /^(tcp|udp)? *(\d+)(?:-(\d+))?$/.exec(entry.trim()) ?? [];
    return { protocol, port: Number(first), lastPort: Number(last) };
  });
  return clientPortsSchema.safeParse(ports).data ?? null;
}
