import { useLocale, useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import { sizeText } from "@/components/ui/size-text";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";

/** A disk's protection in words, with the progress of a resync or comparison. */
export function useStateText(): (disk: ReplicatedDisk) => string {
  const t = useTranslations("replicatedDisks");
  const locale = useLocale();
  const instant = useInstant();
  return ({ state, behindKib, details, mayLoseBytes, unprotectedSince, copies, lacking }) => {
    if (state === "copying" && !copies.some(({ usable, inUse }) => usable || inUse))
      return t("state.sourceAway");
    if (state === "copying" && behindKib === 0) return t("state.finishing");
    const isRemote = state === "disk-failed" && copies.some(({ inUse, failed }) => inUse && failed);
    const loss = mayLoseBytes ? t("mayLose", { size: sizeText(mayLoseBytes, locale) }) : t("mayLoseUnknown");
    const text =
      state === "protected" && details?.asynchronous
        ? loss
        : t(isRemote ? "servedByPeer" : `state.${state}`, {
            size: sizeText((behindKib ?? 0) * 1024, locale),
          });
    if (!details?.progress)
      return unprotectedSince ? t("since", { state: text, at: instant(unprotectedSince) }) : text;
    const { percent, secondsLeft } = details.progress;
    const left =
      secondsLeft === null
        ? t("progress.stalled")
        : t("progress.left", { minutes: Math.ceil(secondsLeft / 60) || 1 });
    return t(
      state === "copying" || lacking || details.progress.isResync ? "progress.copying" : "progress.comparing",
      {
        state: text,
        percent: Math.floor(percent),
        left,
      },
    );
  };
}
