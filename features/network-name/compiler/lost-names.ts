import { counterpartIn, namesOf } from "@/features/network-name/compiler/read-names";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Warns of the records and keys that a change deletes. */
export const lostNames = (before: Definition, after: Definition): Phrase[] =>
  namesOf(before).flatMap((name) => {
    const { hostname } = name.settings;
    const next = counterpartIn(after, name)?.settings.hostname;
    if (next === hostname) return [];
    return next
      ? phrase("network-name.replaced", { hostname, next })
      : phrase("network-name.removed", { hostname });
  });
