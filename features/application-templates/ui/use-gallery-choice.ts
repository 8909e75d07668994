"use client";
import { useState } from "react";
import type { VerbId } from "@/components/verbs/verb";
import type { EntryId } from "@/features/application-templates/model/gallery";
import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";

type Protection = "replication" | "disk";

export interface GalleryChoice {
  entry: EntryId;
  choose(entry: EntryId): void;
  asksProtection: boolean;
  /** null: not answered yet. */
  protection: Protection | null;
  protect(protection: Protection): void;
  /** The command whose dialog asks the rest; null: this wizard does. */
  otherDialog: VerbId | null;
}

export function useGalleryChoice(template: TemplateId, onTemplate: (id: TemplateId) => void): GalleryChoice {
  const [isFarm, setFarm] = useState(false);
  const [protection, protect] = useState<Protection | null>(null);
  const asksProtection = !isFarm && templateOf(template).data?.canReplicate === true;
  const isReplicated = asksProtection && protection === "replication";
  return {
    entry: isFarm ? "balancedFarm" : template,
    choose(entry) {
      setFarm(entry === "balancedFarm");
      if (entry !== "balancedFarm") onTemplate(entry);
    },
    asksProtection,
    protection,
    protect,
    otherDialog: isFarm ? "new-farm" : isReplicated ? "new-database" : null,
  };
}
