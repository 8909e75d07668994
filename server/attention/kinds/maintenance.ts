import { phrase } from "@/protocol/phrase";
import type { FindTrouble, Trouble } from "@/server/attention/situation";

/** Objects in maintenance: their resources are not monitored, restarted or failed over. */
export const maintenance: FindTrouble = ({ cluster }) => {
  const item = (
    kind: "cluster" | "node" | "group" | "resource",
    name: string,
    since: number | null,
  ): Trouble => ({
    kind: "maintenance",
    level: "at-risk",
    about: { kind, name },
    causes: [],
    since,
    phrase: phrase("attention.maintenance", { name }),
    remedies: [{ do: "end-maintenance", kind, name }],
  });
  if (cluster.maintenance) return [item("cluster", cluster.name, cluster.maintenanceSince)];
  const nodes = Object.values(cluster.nodes).filter(({ state }) => state === "maintenance");
  const groups = Object.values(cluster.groups).filter((each) => each.maintenance);
  const resources = Object.values(cluster.resources).filter(
    // A resource that stands alone is its own group.
    (each) => each.maintenance && !groups.some(({ name }) => name === each.group),
  );
  return [
    ...nodes.map(({ name, since }) => item("node", name, since)),
    ...groups.map(({ name, since }) => item("group", name, since)),
    ...resources.map(({ name, since }) => item("resource", name, since)),
  ];
};
