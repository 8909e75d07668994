"use client";
import {
  Boxes,
  Coffee,
  Cog,
  Container,
  Database,
  DatabaseZap,
  FileCode,
  FolderOpen,
  Globe,
  LayoutDashboard,
  type LucideIcon,
  Mail,
  MapPin,
  Monitor,
  Router,
  Signpost,
  Split,
  Terminal,
} from "lucide-react";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { Input } from "@/components/ui/field";
import {
  type Category,
  type EntryId,
  entryOf,
  findEntries,
} from "@/features/application-templates/model/gallery";
import { useTemplateText } from "@/features/application-templates/ui/use-template-text";

const categoryIcons: Record<Category, LucideIcon> = {
  web: Globe,
  databases: Database,
  files: FolderOpen,
  network: Router,
  machines: Monitor,
  other: Cog,
};
const ownIcons: Partial<Record<EntryId, LucideIcon>> = {
  tomcat: Coffee,
  apacheAndTomcat: Coffee,
  webFarm: Boxes,
  balancedFarm: Split,
  redis: DatabaseZap,
  valkey: DatabaseZap,
  mail: Mail,
  dns: Signpost,
  address: MapPin,
  podman: Container,
  docker: Container,
  script: FileCode,
  program: Terminal,
  understudy: LayoutDashboard,
};

/** Every kind of application by category, found by everyday words. */
export function Gallery({ chosen, onChoose }: { chosen: EntryId; onChoose: (id: EntryId) => void }) {
  const t = useTranslations("application");
  const textOf = useTemplateText();
  const [wanted, search] = useState("");
  const found = findEntries(wanted);
  return (
    <>
      <Input
        type="search"
        aria-label={t("search")}
        placeholder={t("search")}
        value={wanted}
        autoComplete="off"
        onChange={(event) => search(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter") return;
          // Chooses the first match instead of going on to the next page.
          event.preventDefault();
          const first = found[0]?.entries[0];
          if (first) onChoose(first);
        }}
      />
      <div className="flex h-[min(26rem,42dvh)] flex-col gap-2 overflow-y-auto rounded border border-line p-2">
        {found.map(({ category, entries }) => (
          <fieldset key={category}>
            <legend className="mb-1 font-medium text-ink-soft text-xs">{t(`categories.${category}`)}</legend>
            <div className="grid gap-1.5 md:grid-cols-2 xl:grid-cols-3">
              {entries.map((id) => {
                const Icon = ownIcons[id] ?? categoryIcons[category];
                return (
                  <label
                    key={id}
                    className="flex items-start gap-2 rounded-md border border-line p-2 hover:bg-hover has-checked:border-accent has-checked:bg-accent-soft"
                  >
                    <Icon size={20} className="mt-0.5 shrink-0 text-accent" aria-hidden />
                    <span className="flex-1">
                      <b className="font-medium">{textOf(entryOf(id).name)}</b>{" "}
                      <span className="block text-ink-soft text-xs">{textOf(entryOf(id).about)}</span>
                    </span>
                    <input
                      type="radio"
                      name="template"
                      className="mt-1"
                      checked={chosen === id}
                      onChange={() => onChoose(id)}
                    />
                  </label>
                );
              })}
            </div>
          </fieldset>
        ))}
        {found.length === 0 ? <p role="status">{t("noneFound")}</p> : null}
      </div>
    </>
  );
}
