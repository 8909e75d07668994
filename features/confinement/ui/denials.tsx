"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { CopyText } from "@/components/ui/copy-text";
import { Dialog } from "@/components/ui/dialog";
import { Spinner } from "@/components/ui/spinner";
import { closeDialog } from "@/components/verbs/dialog-request";
import { denialPhrase } from "@/features/confinement/model/denial-phrase";
import type { Cure, Denial } from "@/features/confinement/protocol";
import { groupBy } from "@/protocol/group-by";
import { toProblem } from "@/protocol/problem";

/** What was denied to a resource or group, with one section for each cure. */
export function Denials({
  clusterId,
  name,
  resources,
}: {
  clusterId: string;
  name: string;
  resources: string[];
}) {
  const t = useTranslations();
  const { data, error } = useQuery({
    queryKey: ["denials", clusterId],
    queryFn: ({ signal }) => callApi("listDenials", { params: { id: clusterId }, signal }),
    refetchInterval: 3000,
    retry: false,
    gcTime: 0,
  });
  const own = data?.denials.filter(({ resource }) => resources.includes(resource)) ?? [];
  const cures = groupBy(own, (denial) => JSON.stringify([denialPhrase(denial), denial.cure]));
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("confinement.title", { name })}
      width="large"
      footer={<Button onClick={closeDialog}>{t("dialogs.close")}</Button>}
    >
      {error ? (
        <ProblemView problem={toProblem(error)} />
      ) : data ? (
        <div className="flex flex-col gap-3">
          <p>{t(own.length > 0 ? "confinement.intro" : "confinement.none")}</p>
          {[...cures].map(([key, denials]) => (
            <CureSection key={key} denials={denials} />
          ))}
          {data.unknownNodes.length > 0 ? (
            <p>{t("confinement.unknown", { nodes: data.unknownNodes.join(", ") })}</p>
          ) : null}
        </div>
      ) : (
        <Spinner />
      )}
    </Dialog>
  );
}

function CureSection({
  denials,
}: {
  denials: readonly (Denial & { resource: string; node: string; cure: Cure })[];
}) {
  const text = usePhrase();
  const instant = useInstant();
  const [first] = denials;
  if (!first) return null;
  const { advice, lines } = first.cure;
  return (
    <section className="flex select-text flex-col gap-2 rounded-md border border-line p-3">
      <h3 className="font-semibold">{text(denialPhrase(first))}</h3>
      <ul className="break-words text-ink-soft">
        {denials.map(({ resource, node, at, module, program, subject, permissions, kind, path }) => (
          <li key={[resource, node, subject, permissions, kind, path].join()}>
            {node} · {instant(at)} · {module} ·{" "}
            <code>
              <bdi>{program}</bdi> ({subject}): {permissions.join(" ")} <bdi>{path}</bdi>
            </code>
          </li>
        ))}
      </ul>
      <p>{text(advice)}</p>
      {lines.length > 0 ? (
        <div className="whitespace-pre-wrap">
          <CopyText text={lines.join("\n")} />
        </div>
      ) : null}
    </section>
  );
}
