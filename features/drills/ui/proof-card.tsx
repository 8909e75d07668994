"use client";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import type { ApplicationProps } from "@/components/feature-ui";
import { addressOf } from "@/components/place/place";
import { Card } from "@/components/ui/card";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { VerbButton } from "@/components/verbs/verb-button";
import { lastProof } from "@/features/drills/model/last-proof";
import { verdictOf } from "@/features/drills/protocol";
import { useDrills } from "@/features/drills/ui/drill-queries";
import { useFailureText } from "@/features/drills/ui/use-failure-text";
import { VerdictBadge } from "@/features/drills/ui/verdict-badge";

/** When a drill last made another node take the application over. */
export function ProofCard({ cluster: { id: clusterId, groups }, application }: ApplicationProps) {
  const t = useTranslations("drills.proof");
  const failureText = useFailureText();
  const { data, error } = useDrills(clusterId);
  const owner = groups[application.name]?.owner;
  const drill = data && lastProof(data, [application.name], groups[application.name]?.kind === "clone");
  if (application.endpoints.length === 0) return null;
  return (
    <Card title={t("title")}>
      {drill ? (
        <>
          <p className="flex flex-wrap items-center gap-2">
            <VerdictBadge verdict={verdictOf(drill)} /> <Age at={drill.startedAt} ago />
          </p>
          <Link
            className="underline underline-offset-2"
            href={addressOf({ kind: "drills", clusterId, drill: drill.id })}
          >
            {failureText(drill.plan.failure)}
          </Link>
        </>
      ) : data || error ? (
        <p>{t(data ? "none" : "unknown")}</p>
      ) : (
        <Spinner />
      )}
      <VerbButton
        id="start-drill"
        on={
          owner
            ? { kind: "node", clusterId, name: owner }
            : { kind: "group", clusterId, name: application.name }
        }
        className="mt-auto self-start"
      >
        {t("test")}
      </VerbButton>
    </Card>
  );
}
