import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Share of the primary's free space above which its log is worth a warning. */
const LARGE_LOG = 0.2;

export const databaseNotProtected: FindTrouble = ({ cluster }) =>
  cluster.databases.flatMap(({ name: database, state, copies }) => {
    if (state !== "alone" && state !== "no-primary") return [];
    const isDown = state === "no-primary";
    const causes = copies.flatMap(({ node, report }) =>
      report?.error ? [phrase("attention.database-rejoin-failed", { node, error: report.error })] : [],
    );
    return [
      {
        kind: "database-not-protected",
        about: { kind: "resource", name: database },
        level: isDown ? "down" : "at-risk",
        phrase: phrase(isDown ? "attention.database-no-primary" : "reason.database-alone", { database }),
        causes,
        since: null,
        remedies:
          isDown || causes.length > 0
            ? [{ do: isDown ? "promote-database" : "copy-database", resource: database }]
            : [],
      },
    ];
  });

export const databaseLogLarge: FindTrouble = ({ cluster }) =>
  cluster.databases.flatMap(({ name: database, primary, copies, groups }) => {
    const free = copies.find(({ node }) => node === primary)?.report?.freeBytes;
    const held = Math.max(...copies.map(({ logBytes }) => logBytes ?? 0));
    if (free === undefined || held <= free * LARGE_LOG) return [];
    return [
      {
        kind: "database-log-large",
        about: { kind: "resource", name: database },
        level: "at-risk",
        phrase: phrase("attention.database-log-large", {
          database,
          held: Math.ceil(held / 2 ** 20),
          free: Math.floor(free / 2 ** 20),
        }),
        causes: [],
        since: null,
        remedies: [{ do: "release-database-log", group: groups[0] ?? database }],
      },
    ];
  });
