import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** The witness gives no vote. */
export const witnessLost: FindTrouble = ({ cluster: { name, witness } }) => {
  if (witness?.state !== "unreachable") return [];
  return [
    {
      kind: "witness-lost",
      level: "at-risk",
      about: { kind: "cluster", name },
      since: null,
      phrase: phrase("attention.witness-lost", { nodes: witness.without.join(", ") }),
      causes: [],
      remedies: [{ do: "configure", what: "quorum" }],
    },
  ];
};
