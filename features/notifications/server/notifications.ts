import { randomUUID } from "node:crypto";
import type { WindowsOf } from "@/features/maintenance-windows/protocol";
import type { ReadPlannedFailures } from "@/features/notifications/protocol";
import { ChannelStore } from "@/features/notifications/server/channel-store";
import { listDeliveries, Outbox } from "@/features/notifications/server/outbox";
import { renderTest } from "@/features/notifications/server/render-message";
import { sendMessage } from "@/features/notifications/server/send-message";
import { ClusterWatch } from "@/features/notifications/server/watch-clusters";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import type { Ending } from "@/server/shut-down";

type Own = "Channels" | "Deliveries";

/** The handlers of features/notifications/protocol.ts. */
export function notificationHandlers({
  database,
  secretsKey,
  settings,
  data,
}: FeatureParts): Pick<
  Handlers,
  `listNotification${Own}` | `${"create" | "change" | "remove" | "test"}NotificationChannel`
> {
  const channels = new ChannelStore(database, secretsKey);
  return {
    listNotificationChannels: () => channels.list(),
    createNotificationChannel: ({ body, by }) => channels.create(body, by.user.name),
    changeNotificationChannel: ({ params, body }) => channels.change(params.id, body),
    async removeNotificationChannel({ params }) {
      await channels.remove(params.id);
      return {};
    },
    async testNotificationChannel({ params }) {
      const channel = await channels.open(params.id);
      const [id, at] = [randomUUID(), Date.now()];
      const message = { id, at, level: "notice", kind: "test", cluster: null } as const;
      const { pauseMs: _, ...outcome } = await sendMessage(
        channel,
        { ...message, ...renderTest(channel.rule, at) },
        { hosts: settings.notificationHosts, proxy: data.proxy },
      );
      return outcome;
    },
    listNotificationDeliveries: ({ query }) => listDeliveries(database, query),
  };
}

/** Watches the clusters and sends messages until it is ended. */
export function startNotifications(
  parts: FeatureParts,
  planned: ReadPlannedFailures,
  windowsOf: WindowsOf,
): Ending[] {
  const { database, secretsKey, settings, data, live, log } = parts;
  const channels = new ChannelStore(database, secretsKey);
  const outbox = new Outbox({
    database,
    channels,
    log,
    send: (channel, message) =>
      sendMessage(channel, message, { hosts: settings.notificationHosts, proxy: data.proxy }),
    clusterName: (id) => (id ? (live.current.clusters[id]?.name ?? null) : null),
  });
  const watch = new ClusterWatch(parts, channels, planned, windowsOf);
  return [
    ["notifications' outbox", () => outbox.close()],
    ["notifications' watch", () => watch.close()],
  ];
}
