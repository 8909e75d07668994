"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import type { Application } from "@/protocol/application";

/** What an application is: "PostgreSQL", "Web farm". null: an ordinary group. */
export function useKindText(): (
  application: Pick<Application, "product" | "kinds">,
  main?: { resources: readonly string[] },
) => string | null {
  const t = useTranslations("applicationData.kinds");
  return useCallback(
    ({ product, kinds }, main) => {
      // After Stop Protecting, the disk still has the name of its service.
      const isDisk = kinds.includes("replicated-disk") || kinds.includes("shared-disk");
      if (isDisk && main?.resources.length === 1) return t("onlyDisk");
      const named = kinds.map((kind) => kind as "farm").find((kind) => t.has(kind));
      return product ?? (named ? t(named) : null);
    },
    [t],
  );
}
