import { claimsOf } from "@/compiler/applications/applications";
import { isSameClaim } from "@/compiler/applications/claim";
import { applicationNameOf } from "@/compiler/safety/broken-applications";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

/**
 * Put Back repairs what other tools have changed, so it may add and reconfigure parts. But a console that was restored from a
 * backup has an old definition: it must not remove an application with data, nor restore a site's former role (L7).
 * @throws ProblemError `safety.put-back`
 */
export function requireSafePutBack(live: Definition, decided: Definition): void {
  for (const [one, other] of [
    [live, decided],
    [decided, live],
  ] as const)
    for (const claim of claimsOf(one)) {
      const same = claimsOf(other).find((each) => isSameClaim(each, claim));
      const isRemoved = one === live && !same && claim.data !== undefined;
      if (isRemoved || claim.facts !== same?.facts)
        throw problemError({
          code: "safety.put-back",
          params: { application: applicationNameOf(one, claim) },
        });
    }
}
