"use client";
import { useContext, useMemo } from "react";
import { useTranslations } from "use-intl";
import { usePast } from "@/components/console/past-moment";
import { useConsoleView, useIsLive, useYou } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { choicesOn, runOn, whyNotOn } from "@/components/verbs/many";
import { useRunVerb } from "@/components/verbs/use-run-verb";
import { useVerbLabel } from "@/components/verbs/use-verb-label";
import type { Verb } from "@/components/verbs/verb";
import { VerbTableContext } from "@/components/verbs/verb-table-context";

export interface OfferedVerb {
  verb: Verb;
  label: string;
  /** Why it cannot act now, as a sentence; null: it can. */
  why: string | null;
  run: () => void;
  /** Its targets by name; `run` acts on that target. */
  choices: readonly { name: string; run: () => void }[];
}

/** A function that offers a verb for any objects; null before the first snapshot. */
export function useOffer(): ((verb: Verb, places: readonly Place[]) => OfferedVerb) | null {
  const state = useConsoleView((view) => view.shown);
  const live = useIsLive();
  const past = usePast() !== null;
  const you = useYou();
  const t = useTranslations("verbs");
  const labelOf = useVerbLabel();
  const run = useRunVerb();
  return useMemo(() => {
    if (!state) return null;
    return (verb, places) => {
      const chosen = { state, live, places, past, you };
      const why = whyNotOn(verb, chosen);
      return {
        verb,
        label: labelOf(verb),
        why: why && t(`why.${why}`),
        run: () => {
          const action = runOn(verb, chosen);
          if (action) run(action);
        },
        choices:
          why === null
            ? choicesOn(verb, chosen).map(({ name, action }) => ({ name, run: () => run(action) }))
            : [],
      };
    };
  }, [state, live, past, you, t, labelOf, run]);
}

/** Every verb, offered for the selected objects. */
export function useVerbs(places: readonly Place[]): OfferedVerb[] {
  const verbs = useContext(VerbTableContext);
  const offer = useOffer();
  return useMemo(() => (offer ? verbs.map((verb) => offer(verb, places)) : []), [verbs, offer, places]);
}
