"use client";
import { useMemo, useState } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { usePlaceWords, wholeOf } from "@/components/frame/use-place-words";
import type { verbs as texts } from "@/components/i18n/en/verbs";
import { addressOf, type Place } from "@/components/place/place";
import { useGo } from "@/components/place/use-place";
import { type Tree, treeReader } from "@/components/tree/tree-items";
import { useVerbLabel } from "@/components/verbs/use-verb-label";
import { useOffer, useVerbs } from "@/components/verbs/use-verbs";
import { applies, type Verb } from "@/components/verbs/verb";
import type { ConsoleState } from "@/protocol/console-state";

/** What the palette offers. */
export interface Found {
  key: string;
  label: string;
  /** What it is, what it acts on, or why it cannot act. */
  hint: string;
  /** null: it cannot be done now. */
  run: (() => void) | null;
}
type AlsoId = keyof typeof texts.also;
const SHOWN = 12;
/** Objects offered for one command. */
const SHOWN_OF_ONE = 5;

/** Every object: what stands in the tree, with the parts of applications last, then what only lists show. */
function placesOf(state: ConsoleState, tree: Tree): Place[] {
  const inTree = [...tree.values()].flatMap((item) => item.place ?? []);
  return [
    ...inTree.filter((place) => !wholeOf(place, state)),
    ...inTree.filter((place) => wholeOf(place, state)),
    ...Object.values(state.servers).map(({ id }): Place => ({ kind: "server", id })),
    ...Object.values(state.clusters).flatMap(({ id, resources }) =>
      Object.keys(resources).map((name): Place => ({ kind: "resource", clusterId: id, name })),
    ),
  ];
}

/**
 * Finds every word of a text in the commands of `targets`, in objects, then in commands for other objects ("move" offers
 * "Move Group" of each group). Commands are also found by the words of the Windows consoles.
 */
export function useFound(text: string, targets: readonly Place[]): Found[] {
  const t = useTranslations("verbs");
  const labelOf = useVerbLabel();
  const go = useGo();
  const offer = useOffer();
  const own = useVerbs(targets);
  const wordsOf = usePlaceWords();
  const state = useConsole((all) => all);
  const [readTree] = useState(treeReader);
  const places = useMemo(() => (state ? placesOf(state, readTree(state)) : []), [state, readTree]);
  const wanted = text.trim().toLocaleLowerCase().split(/\s+/).filter(Boolean);
  const holds = (...texts: string[]) => {
    const all = texts.join(" ").toLocaleLowerCase();
    return wanted.every((word) => all.includes(word));
  };
  const searched = (verb: Verb) => {
    const also = `also.${verb.id as AlsoId}` as const;
    return `${labelOf(verb)} ${t.has(also) ? t(also) : ""}`;
  };

  const now = own.filter(({ verb, why }) => why === null && verb.id !== "palette" && holds(searched(verb)));
  // Its own name counts for more than a word of the Windows consoles: "drain" is Drain before it is Pause.
  const byName = [...now.filter(({ label }) => holds(label)), ...now.filter(({ label }) => !holds(label))];
  const found: Found[] = byName.map(({ verb, label, run }) => ({ key: verb.id, label, hint: "", run }));
  for (const place of places) {
    if (found.length >= SHOWN) return found.slice(0, SHOWN);
    const { name, what } = wordsOf(place);
    if (holds(name) || (wanted.length > 1 && holds(name, what)))
      found.push({ key: addressOf(place), label: name, hint: what, run: () => go(place) });
  }
  if (wanted.length === 0 || !offer) return found;
  for (const { verb, label, why } of own) {
    if (why === null || found.length >= SHOWN) continue;
    const onOthers: Found[] = [];
    const about = searched(verb);
    // The name of an object alone does not find commands.
    if (!wanted.some((word) => about.toLocaleLowerCase().includes(word))) continue;
    for (const place of places) {
      if (onOthers.length >= SHOWN_OF_ONE) break;
      if (verb.on === "any" || !applies(verb, place) || !("name" in place || place.kind === "cluster"))
        continue;
      const { name, what } = wordsOf(place);
      if (!holds(about, name)) continue;
      const offered = offer(verb, [place]);
      if (offered.why === null)
        onOthers.push({
          key: `${verb.id} ${addressOf(place)}`,
          label: `${label.replace("…", "")}: ${name}`,
          hint: what,
          run: offered.run,
        });
    }
    if (onOthers.length > 0) found.push(...onOthers);
    else if (holds(about)) found.push({ key: verb.id, label, hint: why, run: null });
  }
  return found.slice(0, SHOWN);
}
