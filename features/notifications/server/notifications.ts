import { randomUUID } from "node:crypto";
import type { WindowsOf } from "@/features/maintenance-windows/protocol";
import type { ReadPlannedFailures } from "@/features/notifications/protocol";
import { ChannelStore } from "@/features/notifications/server/channel-store";
import { failingChannels } from "@/features/notifications/server/failing-channels";
import { listDeliveries, Outbox, type Send } from "@/features/notifications/server/outbox";
import { renderTest } from "@/features/notifications/server/render-message";
import { sendMessage } from "@/features/notifications/server/send-message";
import { ClusterWatch } from "@/features/notifications/server/watch-clusters";
import { withConsoleAttention } from "@/server/attention/console-attention";
import { type FeatureParts, oncePerConsole } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

type Own = "Channels" | "Deliveries";

const ROWS_EVERY_MS = 5000;

const sendingOf = oncePerConsole(({ database, secretsKey, settings, data, live, log }: FeatureParts) => {
  const channels = new ChannelStore(database, secretsKey);
  const send: Send = (channel, message) =>
    sendMessage(channel, message, { hosts: settings.notificationHosts, proxy: data.proxy });
  const clusterName = (id: string | null) => (id ? (live.current.clusters[id]?.name ?? null) : null);
  return { channels, send, outbox: new Outbox({ database, channels, log, send, clusterName }) };
});

/** The handlers of features/notifications/protocol.ts. */
export function notificationHandlers(
  parts: FeatureParts,
): Pick<
  Handlers,
  `listNotification${Own}` | `${"create" | "change" | "remove" | "test"}NotificationChannel`
> {
  const { channels, send, outbox } = sendingOf(parts);
  return {
    listNotificationChannels: () => channels.list(),
    createNotificationChannel: ({ body, by }) => channels.create(body, by.user.name),
    async changeNotificationChannel({ params, body }) {
      const changed = await channels.change(params.id, body);
      await outbox.resume(params.id);
      return changed;
    },
    async removeNotificationChannel({ params }) {
      await channels.remove(params.id);
      return {};
    },
    async testNotificationChannel({ params }) {
      const channel = await channels.open(params.id);
      const [id, at] = [randomUUID(), Date.now()];
      const message = { id, at, level: "notice", kind: "test", cluster: null } as const;
      const { pauseMs: _, ...outcome } = await send(channel, { ...message, ...renderTest(channel.rule, at) });
      await channels.noteResult(params.id, outcome.sent ? null : outcome.said, at);
      if (outcome.sent) await outbox.resume(params.id);
      return outcome;
    },
    listNotificationDeliveries: ({ query }) => listDeliveries(parts.database, query),
  };
}

/** Watches the clusters and sends messages until it is ended. */
export function startNotifications(
  parts: FeatureParts,
  planned: ReadPlannedFailures,
  windowsOf: WindowsOf,
): Ending[] {
  const { channels, outbox } = sendingOf(parts);
  const watch = new ClusterWatch(parts, channels, planned, windowsOf);
  return [
    ["notifications' outbox", () => outbox.close()],
    ["notifications' watch", () => watch.close()],
    repeat("failing channels", ROWS_EVERY_MS, parts, async () => {
      const rows = failingChannels(await channels.list(), Date.now());
      parts.live.update((state) => withConsoleAttention(state, "channel-failing", rows));
    }),
  ];
}
