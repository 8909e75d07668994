"use client";
import { useTranslations } from "use-intl";
import { useAge } from "@/components/console/use-age";
import { useConsole, useIsLive } from "@/components/console/use-console";
import type { ApplicationProps } from "@/components/feature-ui";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge, type Tone } from "@/components/ui/badge";
import { Card } from "@/components/ui/card";
import { CopyValue } from "@/components/ui/copy-text";
import { VerbButton } from "@/components/verbs/verb-button";
import type { NameState } from "@/features/network-name/protocol";
import type { ClusterState } from "@/protocol/console-state";

const toneOf: Record<NameState["state"], Tone> = {
  correct: "good",
  wrong: "bad",
  unknown: "unknown",
  offline: "idle",
};

export const NameCards = ({ cluster, application }: ApplicationProps) =>
  cluster.networkNames
    .filter(({ group }) => application.groups.includes(group))
    .map((name) => <NameCard key={name.resource} cluster={cluster} name={name} />);

function NameCard({ cluster, name }: { cluster: ClusterState; name: NameState }) {
  const t = useTranslations("networkName.card");
  const text = usePhrase();
  const { group, settings, node, expected, answer, problems } = name;
  const state = useIsLive() ? name.state : "unknown";
  const askedAt = useConsole(({ servers }) => {
    const report = servers[cluster.nodes[node ?? ""]?.serverId ?? ""]?.report;
    const status = report?.networkNames?.kept.find(({ hostname }) => hostname === settings.hostname);
    return report && status ? status.at - (report.clock.offsetMs ?? 0) : null;
  });
  const age = useAge(askedAt);
  return (
    <Card title={t("title")}>
      <div className="flex flex-wrap items-center gap-2">
        <CopyValue text={settings.hostname} />
        <Badge tone={toneOf[state]}>{t(`states.${state}`)}</Badge>
      </div>
      {answer ? (
        <p>{t(answer.length > 0 ? "answer" : "noAnswer", { addresses: answer.join(", ") })}</p>
      ) : null}
      {state !== "correct" && expected.length > 0 ? (
        <p>{t("expected", { addresses: expected.join(", ") })}</p>
      ) : null}
      {problems.map((problem) => (
        <p key={problem.fallback} className="text-warn">
          {text(problem)}
        </p>
      ))}
      {age && node ? <p className="text-ink-soft text-xs">{t("asked", { node, age })}</p> : null}
      <VerbButton
        id="network-name"
        className="self-start"
        on={{ kind: "group", clusterId: cluster.id, name: group }}
      >
        {t("change")}
      </VerbButton>
    </Card>
  );
}
