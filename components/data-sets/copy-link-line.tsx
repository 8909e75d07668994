"use client";
import { ChevronRight } from "lucide-react";
import { useTranslations } from "use-intl";
import { useDuration } from "@/components/console/use-age";
import type { CopyLink } from "@/components/data-sets/data-kind";
import type { StateOf } from "@/components/state/state-looks";
import { classNames } from "@/components/ui/class-names";

const looks: Record<StateOf["copy"], string> = {
  newest: "border-solid text-good",
  current: "border-solid text-good",
  copying: "border-solid text-busy",
  behind: "border-dashed text-warn",
  incomplete: "border-dashed text-warn",
  absent: "border-dotted text-line-strong",
  away: "border-dotted text-ink-soft",
  unknown: "border-dotted text-ink-soft",
};

/** The line to a standby's copy, drawn by that copy's standing, with its mode, lag and progress. */
export function CopyLinkLine({
  standing,
  link,
}: {
  standing: StateOf["copy"];
  link: CopyLink | "shared" | undefined;
}) {
  const t = useTranslations("applicationData.picture");
  const duration = useDuration();
  const isFlowing = standing === "current" || standing === "copying";
  const { mode, lagSeconds, percent } = (link !== "shared" && link) || {};
  const words = [
    link === "shared" ? t("shared") : mode && t(`mode.${mode}`),
    standing === "behind" && t("notKeepingUp"),
    isFlowing && typeof lagSeconds === "number" && t("lag", { lag: duration(lagSeconds * 1000) }),
    standing === "copying" && typeof percent === "number" && t("copied", { percent: Math.floor(percent) }),
  ].filter(Boolean);
  return (
    <div className="flex items-center gap-2 px-2 text-ink-soft text-xs max-md:pb-2 md:flex-col-reverse md:gap-0 md:pb-4">
      <span
        aria-hidden
        className={classNames("flex h-4 items-center max-md:w-6 max-md:rotate-90 md:w-full", looks[standing])}
      >
        <span className="flex-1 border-current border-t-2 [border-top-style:inherit]" />
        {isFlowing && link !== "shared" ? (
          <ChevronRight size={16} strokeWidth={3} className="-ml-2.5" />
        ) : null}
      </span>
      <span className="min-h-4 md:text-center">{words.join(" · ")}</span>
    </div>
  );
}
