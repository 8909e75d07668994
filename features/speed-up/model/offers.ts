import type { Proposals } from "@/features/speed-up/protocol";
import type { Edit } from "@/protocol/edit";
import type { Timing } from "@/protocol/timing";

export type OfferKind = "delays" | "processes" | "watches" | "shortConsensus" | "lanFast";

/** A check box of the dialog. */
export interface Offer {
  kind: OfferKind;
  /** The objects that it changes. */
  names: string[];
  edits: Edit[];
  timing?: Timing;
}

export function offersOf({ delays, processes, watches, shortConsensus, lanFast }: Proposals): Offer[] {
  const ofTiming = (kind: OfferKind, timing: Timing | null): Offer[] =>
    timing ? [{ kind, names: [], timing, edits: [{ type: "set-detection-timing", timing }] }] : [];
  const offers: Offer[] = [
    {
      kind: "delays",
      names: delays.map(({ device }) => device),
      edits: delays.map((delay) => ({ type: "set-fence-delay", ...delay })),
    },
    {
      kind: "processes",
      names: processes,
      edits: processes.map((resource) => ({
        type: "set-detection",
        resource,
        detection: "fast",
        pidFile: null,
      })),
    },
    {
      kind: "watches",
      names: watches.map(({ group }) => group),
      edits: watches.map((watch) => ({ type: "set-network-watch", ...watch })),
    },
    ...ofTiming("shortConsensus", shortConsensus),
    ...ofTiming("lanFast", lanFast),
  ];
  return offers.filter(({ edits }) => edits.length > 0);
}

/** A cluster has one timing, so choosing one clears the other. */
export const toggled = (chosen: readonly Offer[], offer: Offer): Offer[] =>
  chosen.includes(offer)
    ? chosen.filter((each) => each !== offer)
    : [...chosen.filter(({ timing }) => !(timing && offer.timing)), offer];
