"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { Badge } from "@/components/ui/badge";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import type { NotificationChannel } from "@/features/notifications/protocol";
import { useNotificationChange } from "@/features/notifications/ui/notification-queries";
import { RefusedRecipients } from "@/features/notifications/ui/refused-recipients";

/** One channel with what can be done with it. */
export function ChannelItem({ channel, change }: { channel: NotificationChannel; change: () => void }) {
  const t = useTranslations("notifications");
  const { id, name, kind, host, enabled, unreadable, failing } = channel;
  const [removing, setRemoving] = useState(false);
  const test = useNotificationChange(() => callApi("testNotificationChannel", { params: { id } }));
  return (
    <li
      data-channel={name}
      className="flex flex-wrap items-center gap-x-3 gap-y-2 rounded border border-line bg-surface px-3 py-2"
    >
      <div className="min-w-40 flex-1">
        <p className="font-medium break-words">
          {name} {enabled ? null : <Badge tone="pause">{t("off")}</Badge>}
        </p>
        {unreadable ? (
          <p role="alert" className="text-bad text-xs">
            {t("unreadable")}
          </p>
        ) : (
          <p className="break-all text-ink-soft text-xs">
            {t(`kind.${kind}`)} {t("goesTo", { host })}
          </p>
        )}
      </div>
      <div className="flex flex-wrap gap-2">
        <Button disabled={test.isPending || unreadable} onClick={() => void test.send(undefined)}>
          {t(test.isPending ? "sending" : "sendTest")}
        </Button>
        <Button
          onClick={() => {
            test.reset();
            change();
          }}
        >
          {t("change")}
        </Button>
        <Button onClick={() => setRemoving(true)}>{t("remove")}</Button>
      </div>
      {failing && !unreadable && !test.isPending ? (
        <p role="status" className="w-full break-words text-bad">
          {test.data?.said === failing.error
            ? t("testFailed", { said: failing.error })
            : t("failing", failing)}
        </p>
      ) : null}
      {test.data?.sent && !failing ? (
        <p role="status" className="w-full break-words text-good">
          {t("tested", { said: test.data.said })}
        </p>
      ) : null}
      {test.isPending ? null : <RefusedRecipients recipients={test.data?.refusedRecipients} />}
      {test.problem ? <ProblemView problem={test.problem} /> : null}
      {removing ? <RemoveChannel channel={channel} close={() => setRemoving(false)} /> : null}
    </li>
  );
}

function RemoveChannel({
  channel: { id, name },
  close,
}: {
  channel: NotificationChannel;
  close: () => void;
}) {
  const t = useTranslations("notifications");
  const remove = useNotificationChange(() => callApi("removeNotificationChannel", { params: { id } }));
  return (
    <Dialog
      open
      width="small"
      onClose={close}
      title={t("removeTitle", { name })}
      footer={
        <>
          <Button look="danger" disabled={remove.isPending} onClick={() => void remove.send(undefined)}>
            {t("remove")}
          </Button>
          <Button onClick={close}>{t("cancel")}</Button>
        </>
      }
    >
      <p>{t("removeText")}</p>
      {remove.problem ? <ProblemView problem={remove.problem} /> : null}
    </Dialog>
  );
}
