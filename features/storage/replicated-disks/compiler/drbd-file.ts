import { FENCE_PEER_FILE } from "@/features/storage/replicated-disks/compiler/fence-peer";
import type { Copy } from "@/features/storage/replicated-disks/protocol-new-disk";

/** The first line of files made here. Only such files are deleted again. */
export const MADE_HERE = "# Made by Understudy.";

/** The handlers come with DRBD. They keep a node from using the disk while its data is old. */
const handlers = {
  8: {
    "fence-peer": FENCE_PEER_FILE,
    "after-resync-target": "/usr/lib/drbd/crm-unfence-peer.sh",
  },
  9: {
    "fence-peer": `${FENCE_PEER_FILE} --drbd9`,
    "unfence-peer": "/usr/lib/drbd/crm-unfence-peer.9.sh --role Promoted",
  },
};

/** Earlier releases named the handlers of DRBD 9 directly. */
export const withCurrentHandlers = (file: string): string =>
  Object.entries(handlers[9]).reduce(
    (text, [event, program]) => text.replace(`"/usr/lib/drbd/crm-${event}.9.sh"`, `"${program}"`),
    file,
  );

export const addressOf = (address: string): string => (address.includes(":") ? `ipv6 [${address}]` : address);

/**
 * The configuration of a replicated disk. A write is acknowledged when both nodes have it (protocol C). After both
 * nodes wrote separately, DRBD never discards data by itself. The short times keep writes from waiting long when the
 * connection is lost.
 */
export function drbdFile(
  name: string,
  minor: number,
  port: number,
  copies: readonly Copy[],
  version: 8 | 9 = 8,
): string {
  const fencing = { fencing: "resource-and-stonith" };
  const lines = (record: Record<string, string>) =>
    Object.entries(record).map(([key, value]) => `    ${key} ${value};`);
  const section = (title: string, content: string[]) => [`  ${title} {`, ...content, "  }"];
  return [
    MADE_HERE,
    `resource ${name} {`,
    ...section(
      "net",
      lines({
        protocol: "C",
        ...(version === 9 && fencing),
        timeout: "30",
        "ping-int": "3",
        "ping-timeout": "10",
        "connect-int": "5",
        "verify-alg": "crc32c",
        "after-sb-0pri": "disconnect",
        "after-sb-1pri": "disconnect",
        "after-sb-2pri": "disconnect",
      }),
    ),
    ...section("disk", lines({ "on-io-error": "detach", ...(version === 8 && fencing) })),
    // Only Pacemaker may promote the disk.
    ...(version === 9 ? section("options", lines({ "auto-promote": "no" })) : []),
    ...section(
      "handlers",
      Object.entries(handlers[version]).map(([event, program]) => `    ${event} "${program}";`),
    ),
    `  device /dev/drbd${minor} minor ${minor};`,
    "  meta-disk internal;",
    ...copies.flatMap(({ hostname, device, address }) =>
      section(`on ${hostname}`, lines({ disk: `"${device}"`, address: `${addressOf(address)}:${port}` })),
    ),
    "}",
    "",
  ].join("\n");
}
