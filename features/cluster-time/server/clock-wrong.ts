import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

export const clockWrong: FindTrouble = ({ cluster }) => {
  const { wrong } = cluster.clock;
  if (!wrong) return [];
  const params = { node: wrong.node, seconds: Math.round(Math.abs(wrong.aheadMs) / 100) / 10 };
  return [
    {
      kind: "clock-wrong",
      level: "at-risk",
      about: { kind: "node", name: wrong.node },
      since: null,
      phrase: phrase(wrong.aheadMs > 0 ? "attention.clock-ahead" : "attention.clock-behind", params),
      causes: [],
      remedies: [{ do: "configure", what: "time" }],
    },
  ];
};
