import type { Emergency } from "@/protocol/danger";
import type { Operation } from "@/protocol/operation";
import type { AuditLog } from "@/server/audit/audit-log";
import type { Database } from "@/server/database/database";
import { storeConsoleEvent } from "@/server/history/console-events";
import type { LiveState } from "@/server/live/live-state";
import type { Log } from "@/server/log";

export type ReportEmergency = (operation: Operation, emergency: Emergency) => Promise<void>;

/** Writes an emergency to the audit and the cluster's events. Notifications and the notice read the operation itself. */
export const reportEmergency =
  (parts: {
    audit: Pick<AuditLog, "record">;
    database: Database;
    live: LiveState;
    log: Log;
  }): ReportEmergency =>
  async ({ id, type, clusterId, subject, requestedBy: user, requestedAt }, { dangers, reason }) => {
    const { audit, log } = parts;
    await audit.record({
      user,
      address: "",
      action: "emergency.start",
      clusterId,
      operationId: id,
      subject,
      reason,
      values: JSON.stringify({ type, dangers }),
      outcome: "succeeded",
      problem: null,
    });
    try {
      await storeConsoleEvent(parts, {
        key: id,
        clusterId,
        kind: "emergency",
        params: { operationId: id, type, subject, user },
        text: `${subject} · ${user} · ${reason}`,
        at: requestedAt,
      });
    } catch (error) {
      // The operation is running, so its request must not fail.
      log.warn({ error, operation: id }, "the event of an emergency could not be stored");
    }
  };
