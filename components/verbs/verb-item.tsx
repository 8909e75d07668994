"use client";
import { Menu } from "@base-ui/react/menu";
import { ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import { useTranslations } from "use-intl";
import { itemClass, popupClass, separatorClass } from "@/components/ui/menu-parts";
import type { OfferedVerb } from "@/components/verbs/use-verbs";

/** A verb, greyed with the reason while it cannot act. If it has targets to choose from, they are in a submenu. */
export function VerbItem({ offered: { verb, label, why, run, choices } }: { offered: OfferedVerb }) {
  const t = useTranslations("verbs");
  if (choices.length > 0)
    return (
      <Submenu label={label.replace("…", "")} verb={verb.id}>
        {choices.map((choice) => (
          <Menu.Item key={choice.name} className={itemClass} onClick={choice.run}>
            {choice.name}
          </Menu.Item>
        ))}
        <Menu.Separator className={separatorClass} />
        <Menu.Item className={itemClass} onClick={run}>
          {t("selectNode")}
        </Menu.Item>
      </Submenu>
    );
  return (
    // Not `disabled`: it must take the focus to say why.
    <Menu.Item
      className={itemClass}
      aria-disabled={why !== null}
      closeOnClick={why === null}
      onClick={run}
      title={why ?? undefined}
      aria-description={why ?? undefined}
      data-verb={verb.id}
    >
      <span className="flex-1">{label}</span>
      {verb.shortcut ? (
        <kbd className="font-sans text-xs opacity-70">{verb.shortcut.replace("Control", "Ctrl")}</kbd>
      ) : null}
    </Menu.Item>
  );
}

export function Submenu({ label, verb, children }: { label: string; verb?: string; children: ReactNode }) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className={itemClass} data-verb={verb}>
        <span className="flex-1">{label}</span>
        <ChevronRight size={13} aria-hidden className="opacity-70" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="z-50" alignOffset={-4}>
          <Menu.Popup className={popupClass}>{children}</Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  );
}
