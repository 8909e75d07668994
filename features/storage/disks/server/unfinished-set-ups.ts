import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Disks whose set-up was interrupted. Nodes also report a set-up that is still running. */
export const unfinishedSetUps: FindTrouble = ({ cluster, hosts, changing }) => {
  if (changing) return [];
  const disks = Object.values(hosts).flatMap((host) => host?.unfinishedDisks ?? []);
  return [...new Set(disks.map(({ name }) => name))].map((name) => ({
    kind: "disk-unfinished",
    level: "notice",
    about: { kind: "cluster", name: cluster.name },
    incident: name,
    phrase: phrase("attention.disk-unfinished", { name }),
    causes: [],
    since: null,
    remedies: [{ do: "storage" }],
  }));
};
