import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

const MIB = 1024 * 1024;

/** Full for a server's purposes: services cannot write their logs, and Pacemaker cannot keep its configuration. */
export const isFull = ({ size, free }: { size: number; free: number }): boolean =>
  size >= 64 * MIB && free < Math.min(size * 0.05, 1024 * MIB);

/** Nodes with a full file system. One line for each node: a mount point often shares its disk with others. */
export const diskFull: FindTrouble = ({ cluster, hosts }) =>
  Object.entries(hosts).flatMap(([node, host]) => {
    const [worst] = (host?.fileSystems ?? []).filter(isFull).sort((a, b) => a.free - b.free);
    if (!worst) return [];
    const groups = Object.values(cluster.groups).filter((group) => group.owner === node);
    return [
      {
        kind: "disk-full",
        level: "at-risk",
        about: { kind: "node", name: node },
        since: null,
        phrase: phrase("attention.disk-full", {
          node,
          path: worst.mountPoint,
          megabytes: Math.round(worst.free / MIB),
        }),
        causes: [],
        remedies: [
          ...(groups.length > 0 ? [{ do: "drain" as const, node }] : []),
          { do: "show", kind: "node", name: node },
        ],
      },
    ];
  });
