"use client";
import { ListTree, type LucideIcon, SquareChevronUp } from "lucide-react";
import dynamic from "next/dynamic";
import { type ReactNode, useEffect, useState } from "react";
import { useTranslations } from "use-intl";
import { addressOf, type Place } from "@/components/place/place";
import { useVerbs } from "@/components/verbs/use-verbs";
import type { VerbId } from "@/components/verbs/verb";

const TreeSheet = dynamic(() => import("@/components/frame/tree-sheet").then((m) => m.TreeSheet));
const CommandSheet = dynamic(() => import("@/components/frame/command-sheet").then((m) => m.CommandSheet));

/** Most urgent commands first. The bar shows as many as it has room for, of those available now. */
const urgent: Partial<Record<Place["kind"], readonly VerbId[]>> = {
  cluster: ["resume-creation", "start-cluster", "end-maintenance", "clean-all", "validate"],
  group: ["end-maintenance", "bring-online", "move-group", "take-offline"],
  resource: ["end-maintenance", "bring-online", "clean", "take-offline"],
  node: ["confirm-off", "start-service", "end-maintenance", "resume", "drain", "pause"],
  groups: ["new-application"],
  servers: ["join-server"],
  server: ["update-agent"],
  "fence-device": ["test-fence-device"],
};
const ROOM = 2;

/** On narrow screens, within reach of a thumb: the tree, and the commands of what is shown. */
export function PhoneBar({ place, targets }: { place: Place | null; targets: readonly Place[] }) {
  const t = useTranslations("frame");
  const [open, setOpen] = useState<"tree" | "commands" | null>(null);
  const offered = useVerbs(targets);
  const address = place ? addressOf(place) : "";
  // biome-ignore lint/correctness/useExhaustiveDependencies: going elsewhere closes the tree
  useEffect(() => setOpen(null), [address]);
  const first = (urgent[targets[0]?.kind ?? "dashboard"] ?? [])
    .flatMap((id) => offered.find(({ verb, why }) => verb.id === id && why === null) ?? [])
    .slice(0, ROOM);
  return (
    <nav
      aria-label={t("phoneBar")}
      className="flex border-line border-t bg-raised pb-[env(safe-area-inset-bottom)] md:hidden"
    >
      <BarButton icon={ListTree} onClick={() => setOpen("tree")}>
        {t("openTree")}
      </BarButton>
      {first.map(({ verb, label, run }) => (
        <BarButton key={verb.id} icon={verb.icon} onClick={run} verb={verb.id}>
          {label.replace("…", "")}
        </BarButton>
      ))}
      <BarButton icon={SquareChevronUp} onClick={() => setOpen("commands")}>
        {t("commands")}
      </BarButton>
      {open === "tree" ? <TreeSheet close={() => setOpen(null)} /> : null}
      {open === "commands" ? <CommandSheet targets={targets} close={() => setOpen(null)} /> : null}
    </nav>
  );
}

function BarButton({
  icon: Icon,
  onClick,
  verb,
  children,
}: {
  icon?: LucideIcon | undefined;
  onClick: () => void;
  verb?: VerbId;
  children: ReactNode;
}) {
  return (
    <button
      type="button"
      onClick={onClick}
      data-verb={verb}
      className="flex min-h-12 min-w-0 flex-1 flex-col items-center justify-center gap-0.5 px-1 text-xs active:bg-hover"
    >
      {Icon ? <Icon size={18} aria-hidden className="shrink-0" /> : null}
      <span className="max-w-full truncate">{children}</span>
    </button>
  );
}
