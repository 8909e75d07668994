import { listOf, nodePorts } from "@/features/firewalls/server/node-ports";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** A fenced node would return without these ports. */
export const portUnsaved: FindTrouble = (situation) => {
  const unsaved = nodePorts(situation).filter(({ isUnsaved }) => isUnsaved);
  if (unsaved.length === 0) return [];
  return [
    {
      kind: "port-unsaved",
      level: "at-risk",
      about: { kind: "cluster", name: situation.cluster.name },
      phrase: phrase("attention.port-unsaved", {
        nodes: listOf(unsaved.map(({ node }) => node)),
        ports: listOf(unsaved.map(({ ports }) => ports)),
      }),
      since: null,
      causes: [...new Set(unsaved.map(({ need }) => need.purpose))],
      remedies: [],
    },
  ];
};
