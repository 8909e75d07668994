"use client";
import { useContext } from "react";
import { useTranslations } from "use-intl";
import { topicsOf } from "@/components/help/help-topics";
import { sectionFor } from "@/components/help/manual";
import { ManualLink, ManualText } from "@/components/help/manual-text";
import { useManual } from "@/components/help/use-manual";
import { usePlace } from "@/components/place/use-place";
import { Dialog } from "@/components/ui/dialog";
import { DialogHelp } from "@/components/ui/dialog-help";
import { useOpenDialog } from "@/components/verbs/dialog-request";
import { VerbTableContext } from "@/components/verbs/verb-table-context";

/** The manual's section for a topic, by default for the open dialog. It opens on top of that dialog, whose answers stay. */
export function HelpDialog({ topic, onClose }: { topic?: string; onClose: () => void }) {
  const t = useTranslations("help");
  const open = useOpenDialog();
  const place = usePlace();
  const verbs = useContext(VerbTableContext);
  // Some pages show dialogs of their own.
  const ofScreen = open ? topicsOf(open.request, verbs) : [place?.kind ?? ""];
  const section = sectionFor(useManual(), topic ? [topic] : ofScreen);
  return (
    <DialogHelp value={null}>
      <Dialog
        open
        isNested
        onClose={onClose}
        title={section ? t("about", { title: section.title }) : t("title")}
      >
        {section ? <ManualText markdown={section.markdown} inDialog /> : null}
        <p className="mt-3">
          <ManualLink href={section && `#${section.id}`} target="_blank">
            {t("openManual")}
          </ManualLink>
        </p>
      </Dialog>
    </DialogHelp>
  );
}
