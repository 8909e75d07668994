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
      if (main?.resources.length === 1 && kinds.some((kind) => kind.endsWith("disk"))) return t("onlyDisk");
      const named = kinds.map((kind) => kind as "farm").find((kind) => t.has(kind));
      return product ?? (named ? t(named) : null);
    },
    [t],
  );
}
