"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useFound } from "@/components/frame/use-found";
import type { Place } from "@/components/place/place";
import { useGo } from "@/components/place/use-place";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Input } from "@/components/ui/field";

interface Props {
  /** What commands act on. */
  targets: readonly Place[];
  close: () => void;
}

/** Finds any object or command by its name. */
export function CommandPalette(props: Props) {
  const t = useTranslations("frame");
  return (
    <Dialog open title={t("search")} onClose={props.close} width="medium">
      <Search {...props} />
    </Dialog>
  );
}

function Search({ targets, close }: Props) {
  const t = useTranslations("frame");
  const [text, setText] = useState("");
  const [at, setAt] = useState(0);
  const entries = useFound(text, targets);
  const go = useGo();
  const words = text.trim();
  const searchManual = () => go({ kind: "manual", query: { search: words } });
  const take = (index: number) => {
    const run = entries[index] ? entries[index].run : searchManual;
    if (!run) return;
    close();
    run();
  };
  return (
    <div>
      <Input
        autoFocus
        role="combobox"
        aria-expanded
        aria-controls="palette"
        aria-activedescendant={`palette-${at}`}
        aria-label={t("search")}
        placeholder={t("searchHint")}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setAt(0);
        }}
        onKeyDown={(event) => {
          if (event.key === "ArrowDown") setAt(Math.min(at + 1, entries.length - 1));
          else if (event.key === "ArrowUp") setAt(Math.max(at - 1, 0));
          else if (event.key === "Enter") take(at);
          else return;
          event.preventDefault();
        }}
      />
      <div id="palette" role="listbox" aria-label={t("search")} className="mt-2">
        {entries.map((entry, index) => (
          <div
            key={entry.key}
            id={`palette-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === at}
            aria-disabled={entry.run === null}
            onClick={() => take(index)}
            onKeyDown={() => undefined}
            className="group flex items-center justify-between gap-4 rounded px-2 py-1 hover:bg-hover aria-selected:bg-accent aria-selected:text-accent-ink max-md:min-h-11 max-md:flex-wrap"
          >
            <span className={entry.run ? undefined : "text-ink-soft group-aria-selected:text-accent-ink"}>
              {entry.label}
            </span>
            <span className="text-ink-soft text-xs group-aria-selected:text-accent-ink">{entry.hint}</span>
          </div>
        ))}
        {entries.length === 0 ? <p className="p-2 text-ink-soft">{t("searchEmpty")}</p> : null}
      </div>
      {words === "" ? null : (
        <Button className="mt-2" onClick={() => take(entries.length)}>
          {t("searchManual")}
        </Button>
      )}
    </div>
  );
}
