"use client";
import { Check, Copy } from "lucide-react";
import { useRef, useState } from "react";
import { useTranslations } from "use-intl";
import { Button } from "@/components/ui/button";

/** Where the clipboard is closed to us (plain http), the text in `code` is selected and copied from there. */
function useCopy(text: string) {
  const [copied, setCopied] = useState(false);
  const code = useRef<HTMLElement>(null);
  const copy = async () => {
    if (code.current) getSelection()?.selectAllChildren(code.current);
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      setCopied(document.execCommand("copy"));
    }
  };
  return { code, copy, copied, Icon: copied ? Check : Copy };
}

/** A line to copy, selectable as a whole, with its button. */
export function CopyText({ text }: { text: string }) {
  const t = useTranslations("common");
  const { code, copy, copied, Icon } = useCopy(text);
  return (
    <div className="flex items-start gap-2 rounded border border-line bg-raised p-2">
      <code ref={code} className="min-w-0 flex-1 select-all break-all font-mono text-xs">
        {text}
      </code>
      <Button onClick={copy}>
        <Icon size={14} aria-hidden />
        {copied ? t("copied") : t("copy")}
      </Button>
    </div>
  );
}

/** The same for a short value within a line. */
export function CopyValue({ text }: { text: string }) {
  const t = useTranslations("common");
  const { code, copy, copied, Icon } = useCopy(text);
  const label = `${copied ? t("copied") : t("copy")} ${text}`;
  return (
    <span className="inline-flex items-center gap-1">
      <code ref={code} className="select-all break-all font-mono">
        {text}
      </code>
      <button
        type="button"
        onClick={copy}
        aria-label={label}
        title={label}
        className="rounded p-1.5 hover:bg-hover"
      >
        <Icon size={14} aria-hidden />
      </button>
    </span>
  );
}
