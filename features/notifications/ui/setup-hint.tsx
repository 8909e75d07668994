"use client";
import { BellOff, X } from "lucide-react";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { addressOf } from "@/components/place/place";
import { readKept, writeKept } from "@/components/ui/kept";
import { Link } from "@/components/ui/link";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { useChannels } from "@/features/notifications/ui/notification-queries";

const KEPT = "notifications hint dismissed";

/** For those who can set up notifications, while there are none: a line that leads there, until it is dismissed. */
export function SetupHint() {
  const why = useRoleReason("createNotificationChannel", null);
  const [isDismissed, setDismissed] = useState(() => readKept<boolean>(KEPT) === true);
  if (why || isDismissed) return null;
  const dismiss = () => {
    writeKept(KEPT, true);
    setDismissed(true);
  };
  return (
    <Queries>
      <Hint dismiss={dismiss} />
    </Queries>
  );
}

function Hint({ dismiss }: { dismiss: () => void }) {
  const t = useTranslations("notifications");
  const { data } = useChannels();
  if (data?.length !== 0) return null;
  return (
    <aside
      aria-label={t("title")}
      className="mt-3 flex flex-wrap items-center gap-x-3 gap-y-1 rounded border border-line bg-surface px-3 py-1.5"
    >
      <BellOff size={14} aria-hidden className="text-ink-soft" />
      <span>{t("emptyTitle")}</span>
      <Link href={addressOf({ kind: "notifications" })} className="text-accent underline">
        {t("setUp")}
      </Link>
      <button
        type="button"
        aria-label={t("dismiss")}
        className="ml-auto rounded p-1 hover:bg-hover"
        onClick={dismiss}
      >
        <X size={14} aria-hidden />
      </button>
    </aside>
  );
}
