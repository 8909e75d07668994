import { MINUTE_MS } from "@/common/time-units";
import type { NotificationChannel } from "@/features/notifications/protocol";
import type { Attention } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";

/** The first retries cure a short fault or a rate limit. */
const PATIENCE_MS = MINUTE_MS;

type Channel = Pick<NotificationChannel, "id" | "name" | "enabled" | "unreadable" | "failing">;

/** A row for each channel whose messages do not arrive. Viewers see it, so it has no error: that may name addresses. */
export const failingChannels = (channels: readonly Channel[], now: number): Attention[] =>
  channels
    .filter(({ enabled }) => enabled)
    .filter(({ unreadable, failing }) => unreadable || (failing && now - failing.since >= PATIENCE_MS))
    .map(({ id, name, failing }) => ({
      id: `channel-failing:${id}`,
      kind: "channel-failing",
      level: "at-risk",
      about: { kind: "console", name },
      phrase: phrase("attention.channel-failing", { channel: name }),
      causes: [],
      since: failing?.since ?? null,
      remedies: [{ do: "configure", what: "notifications" }],
      acknowledged: null,
    }));
