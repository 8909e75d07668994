import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

const SAFE_TOKEN_MS = 1000;

/**
 * While Corosync waits for the witness, it keeps one processor busy at real-time priority. Without a second one, its network
 * threads wait 100 ms for each turn: a short token is lost again and again, and a returning node never joins.
 */
export const witnessTooFast: FindTrouble = ({ cluster: { name, witness, timing }, hosts }) => {
  if (!witness || (timing.tokenMs ?? SAFE_TOKEN_MS) >= SAFE_TOKEN_MS) return [];
  const nodes = Object.keys(hosts).filter((node) => hosts[node]?.cpus === 1);
  if (nodes.length === 0) return [];
  return [
    {
      kind: "witness-too-fast",
      level: "at-risk",
      about: { kind: "cluster", name },
      since: null,
      phrase: phrase("attention.witness-too-fast", { nodes: nodes.join(", ") }),
      causes: [],
      remedies: [{ do: "configure", what: "timing" }],
    },
  ];
};
