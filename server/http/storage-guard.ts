import { ZodError } from "zod";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";
import type { AuditLog } from "@/server/audit/audit-log";
import type { Database } from "@/server/database/database";
import type { LiveState } from "@/server/live/live-state";

const LOOK_EVERY_MS = 5000;

/** What a request needs of the console's own storage. */
export interface StorageGuard {
  /** Before a change. @throws ProblemError `audit.not-stored`, or the refusal of a frozen database */
  requireWritable(isAudited: boolean): Promise<void>;
  /** A database that freezes leaves a read under way without an answer. @throws ProblemError `database.down` */
  reading<T>(read: Promise<T>): Promise<T>;
  /** On a full disk, that is the likely cause of an unforeseen error. @throws ProblemError `database.full` */
  writing<T>(write: Promise<T>): Promise<T>;
}

export const storageGuard = ({
  database,
  audit,
  live,
}: {
  database: Database;
  audit: AuditLog;
  live: LiveState;
}): StorageGuard => ({
  async requireWritable(isAudited) {
    database.requireUnfrozen();
    if (!isAudited) return;
    database.require();
    await audit.requireStored();
  },
  reading: (read) =>
    new Promise((resolve, reject) => {
      const timer = setInterval(() => {
        if (database.state === "down") reject(problemError({ code: "database.down" }));
      }, LOOK_EVERY_MS);
      read.then(resolve, reject).finally(() => clearInterval(timer));
    }),
  writing: (write) =>
    write.catch((cause: unknown) => {
      const isForeseen = cause instanceof ProblemError || cause instanceof ZodError;
      throw isForeseen || live.current.disk === "ok"
        ? cause
        : problemError({ code: "database.full" }, { cause });
    }),
});
