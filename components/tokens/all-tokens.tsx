"use client";
import dynamic from "next/dynamic";
import { useTranslations } from "use-intl";
import { newTokenDialog } from "@/components/tokens/new-token-dialog";
import { TokenList } from "@/components/tokens/token-list";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";
import { uiFeatures } from "@/features/ui";
import { mergedParts } from "@/protocol/feature-list";

const hints = Object.entries(mergedParts(uiFeatures, "tokenHints")).map(([name, load]) => ({
  name,
  Hint: dynamic(load),
}));

/** For owners: every token by which a program comes in, and new ones for services. */
export function AllTokens() {
  const t = useTranslations("tokens");
  return (
    <section aria-label={t("tokens")} className="flex flex-col gap-1">
      <header className="flex items-center justify-between">
        <h2 className="font-medium">{t("tokens")}</h2>
        <Button onClick={() => openDialog(newTokenDialog({ service: true }))}>{t("newServiceToken")}</Button>
      </header>
      <TokenList />
      {hints.map(({ name, Hint }) => (
        <Hint key={name} />
      ))}
    </section>
  );
}
