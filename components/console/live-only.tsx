"use client";
import type { ReactNode } from "react";
import { useTranslations } from "use-intl";
import { useIsLive } from "@/components/console/use-console";

/** Hides its children while the console is silent. They stay mounted, and keep what the user entered. */
export function LiveOnly({ className, children }: { className: string; children: ReactNode }) {
  const t = useTranslations("frame");
  const isLive = useIsLive();
  return (
    <>
      {isLive ? null : <p className="px-4 py-3 text-ink-soft">{t("silentDetails")}</p>}
      <div hidden={!isLive} className={className}>
        {children}
      </div>
    </>
  );
}
