"use client";
import { useTranslations } from "use-intl";
import { RemedyButtons } from "@/components/attention/remedy-buttons";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

const MOST_NAMES = 6;
const MOST_LISTED = 50;

interface Props {
  cause: Attention;
  consequences: readonly Attention[];
}

/** The applications that are down or at risk, as far as the cause's own sentence does not name them. */
export function AffectedApplications({ cause, consequences }: Props) {
  const t = useTranslations("attention.consequences");
  const named = cause.about.kind === "group" || cause.about.kind === "resource" ? cause.applications : [];
  const down = namesOf([cause, ...consequences], "down", named);
  const atRisk = namesOf(consequences, "at-risk", [...down, ...(cause.applications ?? [])]);
  return (
    <>
      {down.length > 0 ? (
        <p className="font-medium text-bad">{t("down", { names: shortened(down) })}</p>
      ) : null}
      {atRisk.length > 0 ? <p>{t("atRisk", { names: shortened(atRisk) })}</p> : null}
    </>
  );
}

/** The items that a row explains, folded, with the buttons that the row lacks. */
export function Consequences({ cluster, cause, consequences }: Props & { cluster: ClusterState }) {
  const t = useTranslations("attention");
  const phrase = usePhrase();
  const offered = new Set(cause.remedies.map((remedy) => JSON.stringify(remedy)));
  return (
    <details data-consequences={consequences.length} className="-mt-2 w-full sm:pl-[30px]">
      <summary className="w-fit cursor-pointer text-ink-soft max-md:py-2.5">
        {t("consequences.folded", { count: consequences.length })}
      </summary>
      <ul className="mt-1 flex flex-col gap-1.5 border-line-strong border-l pl-3">
        {consequences.slice(0, MOST_LISTED).map(({ id, phrase: sentence, causes, remedies }) => (
          <li key={id} data-consequence={id} className="flex flex-wrap items-center gap-x-3 gap-y-1">
            <p className="min-w-0 flex-1 basis-60 break-words">
              {phrase(sentence)}
              {causes[0] ? <span className="block text-ink-soft">{phrase(causes[0])}</span> : null}
            </p>
            <RemedyButtons
              cluster={cluster}
              remedies={remedies.filter((remedy) => !offered.has(JSON.stringify(remedy)))}
            />
          </li>
        ))}
      </ul>
    </details>
  );
}

function namesOf(items: readonly Attention[], level: Attention["level"], except: readonly string[] = []) {
  const names = new Set(items.flatMap((item) => (item.level === level && item.applications) || []));
  for (const name of except) names.delete(name);
  return [...names];
}

const shortened = (names: readonly string[]): string =>
  names.slice(0, MOST_NAMES).join(", ") +
  (names.length > MOST_NAMES ? ` (+${names.length - MOST_NAMES})` : "");
