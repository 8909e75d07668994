"use client";
import { useTranslations } from "use-intl";
import { OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import type { useNodeCheck } from "@/features/application-templates/ui/use-node-check";

/** Installs the packages that the check of the nodes found missing. */
export function InstallPackages({
  clusterId,
  check,
}: {
  clusterId: string;
  check: ReturnType<typeof useNodeCheck>;
}) {
  const t = useTranslations("application.install");
  const { request, problem, operation } = check.installation;
  const nodes = (check.data?.nodes ?? [])
    .map(({ node, installable }) => ({ node, packages: installable }))
    .filter(({ packages }) => packages.length > 0);
  return (
    <>
      {nodes.length > 0 ? (
        <div className="flex flex-wrap items-center gap-2">
          <Button
            look="primary"
            disabled={check.state !== "faults"}
            onClick={() => request({ type: "application.install", clusterId, nodes })}
          >
            {t("action", { nodes: nodes.map(({ node }) => node).join(", ") })}
          </Button>
          <p className="text-ink-soft text-xs">{t("hint")}</p>
        </div>
      ) : null}
      {problem ? <ProblemView problem={problem} /> : null}
      {operation && operation.state !== "succeeded" ? <OperationProgress operation={operation} /> : null}
    </>
  );
}
