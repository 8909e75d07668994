"use client";
import { useTranslations } from "use-intl";
import { TopicButton } from "@/components/help/topic-button";
import { JoinLine } from "@/components/servers/join-line";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { closeDialog } from "@/components/verbs/dialog-request";

export function JoinServer() {
  const t = useTranslations("dialogs");
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("join.title")}
      width="large"
      footer={
        <>
          <TopicButton topic="join-fails">{t("join.fails")}</TopicButton>
          <Button onClick={closeDialog}>{t("close")}</Button>
        </>
      }
    >
      <JoinLine />
    </Dialog>
  );
}
