"use client";
import { useTranslations } from "use-intl";
import { Button } from "@/components/ui/button";
import { useRunVerb } from "@/components/verbs/use-run-verb";
import type { ClusterState } from "@/protocol/console-state";
import type { Phrase } from "@/protocol/problem";

/** A service that is in use need not stop: Protect This Service moves its data while it runs. */
export function ProtectInstead({
  cluster,
  findings,
}: {
  cluster: ClusterState;
  findings: readonly Phrase[];
}) {
  const t = useTranslations("application.protect");
  const run = useRunVerb();
  const running = Object.values(cluster.nodes).flatMap(({ name: node, serverId: id }) => {
    const unit = findings.find(({ params }) => params.runs && params.node === node)?.params.unit;
    return unit ? { node, id, service: String(unit).replace(/(\.service)?$/, ".service") } : [];
  });
  if (running.length === 0) return null;
  return (
    <div className="flex flex-wrap items-center gap-2">
      <p className="w-full text-ink-soft text-xs">{t("hint")}</p>
      {running.map(({ node, id, service }) => (
        <Button
          key={node}
          onClick={() =>
            run({ do: "verb", id: "protect-service", place: { kind: "server", id }, answers: { service } })
          }
        >
          {t("action", { node })}
        </Button>
      ))}
    </div>
  );
}
