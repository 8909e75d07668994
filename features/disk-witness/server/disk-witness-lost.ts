import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Some nodes could not be told over the disk to reset themselves. */
export const diskWitnessLost: FindTrouble = ({ cluster: { name, diskWitness } }) => {
  // Not judged if other tools set it up.
  if (!diskWitness?.decided || diskWitness.state !== "unreachable") return [];
  return [
    {
      kind: "disk-witness-lost",
      level: "at-risk",
      about: { kind: "cluster", name },
      since: null,
      phrase: phrase("attention.disk-witness-lost", { nodes: diskWitness.without.join(", ") }),
      causes: [],
      remedies: [{ do: "configure", what: "quorum" }],
    },
  ];
};
