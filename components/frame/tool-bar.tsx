"use client";
import { Toolbar } from "@base-ui/react/toolbar";
import { useTranslations } from "use-intl";
import type { Place } from "@/components/place/place";
import { Tooltip } from "@/components/ui/tooltip";
import { useVerbs } from "@/components/verbs/use-verbs";
import type { VerbId } from "@/components/verbs/verb";

const shown: readonly VerbId[] = [
  "dashboard",
  "refresh",
  "new-cluster",
  "new-application",
  "bring-online",
  "take-offline",
  "move-group",
  "pause",
  "resume",
  "properties",
];

/** The verbs used most, for the selected object. */
export function ToolBar({ targets }: { targets: readonly Place[] }) {
  const t = useTranslations("frame");
  const offered = useVerbs(targets);
  return (
    <Toolbar.Root
      aria-label={t("toolbar")}
      className="flex h-9 items-center gap-0.5 overflow-x-auto border-line border-b bg-raised px-2 max-md:hidden"
    >
      {shown.map((id) => {
        const verb = offered.find((each) => each.verb.id === id);
        const Icon = verb?.verb.icon;
        return verb ? (
          <Tooltip key={id} text={verb.why}>
            <Toolbar.Button
              onClick={verb.run}
              aria-disabled={verb.why !== null}
              data-verb={id}
              className="flex h-7 items-center gap-1.5 whitespace-nowrap rounded px-2 hover:bg-hover aria-disabled:opacity-45"
            >
              {Icon ? <Icon size={15} aria-hidden /> : null}
              {verb.label.replace("…", "")}
            </Toolbar.Button>
          </Tooltip>
        ) : null;
      })}
    </Toolbar.Root>
  );
}
