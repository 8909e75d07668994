"use client";
import { useQuery } from "@tanstack/react-query";
import { TriangleAlert } from "lucide-react";
import { type ComponentProps, useDeferredValue, useEffect } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { Actions } from "@/components/dialogs/what-will-happen";
import { ChangesInWords } from "@/components/drift/changes-in-words";
import { ownFields } from "@/components/forms/draft-faults";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Spinner } from "@/components/ui/spinner";
import type { AnswerOf } from "@/protocol/api";
import type { Edit } from "@/protocol/edit";
import { toProblem } from "@/protocol/problem";

type Change = { edits: Edit[] } | { revision: number } | { putBack: true };

/** What a change would write and what the cluster would do then, updated as the form is filled in. */
export function ChangePreview({
  clusterId,
  change,
  onFields,
  onShown,
}: {
  clusterId: string;
  change: Change;
  /** Told which fields the console refuses, and why; none when it refuses none. */
  onFields?: (fields: Record<string, string>) => void;
  /** Called with the change whose effect is shown; null: it is loading, or the console refuses the change. */
  onShown?: (change: string | null) => void;
}) {
  const t = useTranslations("properties");
  const revision = useCluster(clusterId)?.revision;
  const asked = useDeferredValue(JSON.stringify(change));
  const { data, error, isFetching, isPlaceholderData } = useQuery({
    queryKey: ["preview", clusterId, revision, asked],
    queryFn: ({ signal }) =>
      callApi("previewChange", { params: { id: clusterId }, body: JSON.parse(asked) as Change, signal }),
    placeholderData: (before: unknown) => before as never,
    retry: false,
    staleTime: 0,
  });
  useEffect(() => {
    onFields?.(error ? ownFields(toProblem(error).detail.fields ?? {}) : {});
  }, [error, onFields]);
  const shown = data && !error && !isPlaceholderData ? asked : null;
  useEffect(() => onShown?.(shown), [shown, onShown]);
  return (
    <section aria-live="polite" aria-busy={isFetching} className="rounded border border-line bg-raised p-2">
      <h3 className="mb-1 flex items-center gap-2 font-semibold">
        {t("effect")} {isFetching ? <Spinner /> : null}
      </h3>
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {data && !error ? (
        <ChangeEffect
          preview={data}
          ours={"putBack" in change ? "theirs" : "now"}
          theirs={"revision" in change ? "earlier" : "next"}
        />
      ) : null}
    </section>
  );
}

type EffectProps = { preview: AnswerOf<"previewChange"> } & Pick<
  ComponentProps<typeof ChangesInWords>,
  "ours" | "theirs"
>;

/** The warnings, changes and actions of a preview. */
export function ChangeEffect({ preview, ours, theirs }: EffectProps) {
  const t = useTranslations("properties");
  const text = usePhrase();
  return (
    <>
      {preview.warnings.map((warning) => (
        <p key={text(warning)} data-warning className="mb-1 flex gap-2 text-warn">
          <TriangleAlert size={14} aria-hidden className="mt-0.5 shrink-0" /> {text(warning)}
        </p>
      ))}
      {preview.changes.length + preview.properties.length > 0 ? (
        <ChangesInWords
          changes={preview.changes}
          properties={preview.properties}
          ours={ours}
          theirs={theirs}
        />
      ) : (
        <p>{t("same")}</p>
      )}
      <div className="mt-2">
        <Actions simulation={preview.simulation} />
      </div>
    </>
  );
}
