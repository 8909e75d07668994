import { claimsOf } from "@/compiler/applications/applications";
import { isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { applicationNameOf } from "@/compiler/safety/broken-applications";
import type { Danger } from "@/compiler/safety/danger";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** Disks and databases that two nodes would both write after a network failure. */
export function dataWithoutFencing(definition: Definition): Danger[] {
  if (definition.nodes.length < 2 || isFencingEnabled(definition)) return [];
  return claimsOf(definition)
    .filter(({ needsFencing }) => needsFencing)
    .map((claim) => ({
      phrase: phrase("safety.data-without-fencing", { application: applicationNameOf(definition, claim) }),
      key: `unfenced ${claim.kind} ${claim.id}`,
    }));
}
