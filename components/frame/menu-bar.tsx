"use client";
import { CircleUserRound, Languages, LogOut, Moon, Search, Sun } from "lucide-react";
import { useTheme } from "next-themes";
import { useLocale, useTranslations } from "use-intl";
import { useYou } from "@/components/console/use-console";
import { LiveSign } from "@/components/frame/live-sign";
import { MenusHost } from "@/components/frame/menus-host";
import { LANGUAGE_COOKIE } from "@/components/i18n/language";
import { accountDialog } from "@/components/people/account-dialog";
import type { Place } from "@/components/place/place";
import { signOut } from "@/components/session/sign-out";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";

export function MenuBar({ targets }: { targets: readonly Place[] }) {
  const t = useTranslations("frame");
  const you = useYou();
  const chinese = useLocale().startsWith("zh");
  const { resolvedTheme, setTheme } = useTheme();
  const turnLanguage = () => {
    // biome-ignore lint/suspicious/noDocumentCookie: the server reads it before the first paint
    document.cookie = `${LANGUAGE_COOKIE}=${chinese ? "en" : "zh"}; path=/; max-age=31536000; samesite=lax`;
    location.reload();
  };
  return (
    <header className="flex h-9 items-center gap-3 border-line border-b bg-surface px-3 max-md:h-11 max-md:gap-0 max-md:px-1 max-md:[&>button]:px-2">
      <strong className="text-[14px] max-md:hidden">Understudy</strong>
      <MenusHost targets={targets} />
      <span className="flex-1" />
      <Button
        look="quiet"
        aria-label={t("search")}
        onClick={() => dispatchEvent(new Event("understudy:palette"))}
      >
        <Search size={14} aria-hidden /> <span className="max-md:hidden">{t("search")}</span>{" "}
        <kbd className="font-sans text-ink-soft text-xs max-md:hidden">Ctrl K</kbd>
      </Button>
      <LiveSign />
      <Button look="quiet" onClick={turnLanguage} aria-label={t("languageLabel")}>
        <Languages size={14} aria-hidden />
        <span className="max-md:hidden">{t("language")}</span>
      </Button>
      <Button
        look="quiet"
        aria-label={t("theme")}
        onClick={() => setTheme(resolvedTheme === "dark" ? "light" : "dark")}
      >
        <Sun size={14} aria-hidden className="hidden dark:block" />
        <Moon size={14} aria-hidden className="dark:hidden" />
      </Button>
      <Button look="quiet" aria-label={t("account")} onClick={() => openDialog(accountDialog())}>
        <CircleUserRound size={14} aria-hidden />
        <span className="max-md:hidden">{you?.user.name}</span>
      </Button>
      {/* On narrow screens it is in the menu File. */}
      <Button
        look="quiet"
        className="max-md:hidden"
        aria-label={t("signOut")}
        title={t("signOut")}
        onClick={() => void signOut()}
      >
        <LogOut size={14} aria-hidden />
      </Button>
    </header>
  );
}
