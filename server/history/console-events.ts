import type { StoredEvent } from "@/protocol/event";
import type { Database } from "@/server/database/database";
import type { LiveState } from "@/server/live/live-state";

/** Stands for the console where an event names its server. */
const CONSOLE = "00000000-0000-0000-0000-000000000000";

export type ConsoleEvent = Pick<StoredEvent, "clusterId" | "kind" | "at" | "params" | "text"> & {
  /** Unique among the console's events. */
  key: string;
  resource?: string;
};

/** Adds an event that no agent knows of to a cluster's events. */
export async function storeConsoleEvent(
  { database, live }: { database: Database; live: LiveState },
  { key, at: instant, ...event }: ConsoleEvent,
): Promise<void> {
  const at = new Date(instant);
  const { id } = await database.prisma.event.create({
    data: {
      ...event,
      serverId: CONSOLE,
      reporter: "Understudy",
      boot: key,
      sequence: 0,
      at,
      occurredAt: at,
      storedAt: at,
    },
    select: { id: true },
  });
  live.update((state) => ({ ...state, newestEventId: Math.max(state.newestEventId, id) }));
}
