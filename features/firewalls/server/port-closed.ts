import { listOf, nodePorts } from "@/features/firewalls/server/node-ports";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble, Trouble } from "@/server/attention/situation";

/** One item for each group whose clients are blocked, and one for all ports between the nodes. */
export const portClosed: FindTrouble = (situation) => {
  const { cluster } = situation;
  const blocked = nodePorts(situation).filter(({ state }) => state === "closed");
  return [...groupBy(blocked, ({ need }) => need.service?.group)].flatMap(([name, closed]): Trouble[] => {
    const params = {
      nodes: listOf(closed.map(({ node }) => node)),
      ports: listOf(closed.map(({ ports }) => ports)),
    };
    const item: Omit<Trouble, "about" | "phrase"> = {
      kind: "port-closed",
      level: "at-risk",
      since: null,
      causes: [...new Set(closed.map(({ need }) => need.purpose))],
      remedies: [{ do: "open-ports" }],
    };
    if (name === undefined)
      return [
        {
          ...item,
          about: { kind: "cluster", name: cluster.name },
          phrase: phrase("attention.port-closed-nodes", params),
        },
      ];
    const group = cluster.groups[name];
    if (!group || group.state === "offline") return [];
    const isServing = group.kind === "clone" || closed.some(({ node }) => node === group.owner);
    const code = isServing ? "attention.port-closed-owner" : "attention.port-closed-standby";
    return [{ ...item, about: { kind: "group", name }, phrase: phrase(code, { ...params, group: name }) }];
  });
};
