"use client";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTranslations } from "use-intl";
import { OperationProgress } from "@/components/operation/operation-progress";
import { Checkbox } from "@/components/ui/field";
import type { Operation } from "@/protocol/operation";

const RECENT_STEPS = 3;

/** Hides the many steps that went well, so that the running one stays in view. */
export function ProtectionProgress({ operation }: { operation: Operation }) {
  const t = useTranslations("serviceProtection");
  const [showsAll, showAll] = useState(false);
  const queries = useQueryClient();
  const isDone = operation.state === "succeeded";
  useEffect(() => {
    if (isDone) void queries.invalidateQueries({ queryKey: ["server-services"] });
  }, [isDone, queries]);
  const count = operation.steps.length;
  const steps = operation.steps.filter(
    ({ state, title }, index) =>
      showsAll ||
      state !== "succeeded" ||
      index >= count - RECENT_STEPS ||
      title.code === "step.service-paused",
  );
  return (
    <>
      {count > RECENT_STEPS ? (
        <Checkbox label={t("allSteps", { count })} checked={showsAll} onChange={() => showAll(!showsAll)} />
      ) : null}
      <OperationProgress operation={{ ...operation, steps }} />
    </>
  );
}
