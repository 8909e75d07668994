import type { CopyReport } from "@/features/database-replication/protocol";

/** Of a synchronous PostgreSQL standby that may be promoted. */
export const standbyReport = (facts: Partial<CopyReport>): CopyReport => ({
  engine: "postgresql",
  at: 1,
  role: "standby",
  isEligible: true,
  isSynchronous: true,
  timeline: "2",
  conflicts: 0,
  standbys: [],
  currentAt: 1,
  freeBytes: 1,
  rejoin: null,
  keptIn: null,
  error: null,
  ...facts,
});
