"use client";
import { useTranslations } from "use-intl";
import { newTokenDialog } from "@/components/tokens/new-token-dialog";
import { TokenList } from "@/components/tokens/token-list";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";

/** The tokens that lend one's own rights to programs. */
export function OwnTokens({ name }: { name: string }) {
  const t = useTranslations("tokens");
  return (
    <section aria-label={t("tokens")} className="flex flex-col gap-2">
      <h3 className="font-medium">{t("tokens")}</h3>
      <p className="text-ink-soft">{t("text")}</p>
      <TokenList of={name} />
      <div>
        <Button onClick={() => openDialog(newTokenDialog({ service: false }))}>{t("newToken")}</Button>
      </div>
    </section>
  );
}
