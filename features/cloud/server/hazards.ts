import type { Hazard } from "@/features/cloud/protocol";
import type { HostReport } from "@/protocol/host-report";
import { devicesOf, isInstanceStore, withChildren } from "@/protocol/node-devices";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { FindTrouble } from "@/server/attention/situation";

/** Fencing or a move can fail. The other hazards are side effects. */
export const breaksFailover = ({ kind }: Hazard): boolean =>
  kind === "stop-protection" || kind === "no-forwarding" || kind === "hibernation";

export const hazardPhrase = (node: string, { kind, detail }: Hazard): Phrase =>
  phrase(`cloud.${kind}`, { node, detail });

export const instanceStores = (report: HostReport | null) =>
  devicesOf(report?.disks ?? []).filter(isInstanceStore);

/** A copy of a replicated disk on an instance store. */
export const erasedCopies: FindTrouble = ({ cluster, hosts }) =>
  Object.entries(cluster.cloud ? hosts : {}).flatMap(([node, report]) => {
    const names = instanceStores(report)
      .filter((store) =>
        withChildren(store).some(({ disk }) => disk.fileSystem === "drbd" || disk.name.startsWith("drbd")),
      )
      .map(({ disk }) => disk.name);
    if (names.length === 0) return [];
    return {
      kind: "cloud-disk",
      level: "at-risk",
      about: { kind: "node", name: node },
      phrase: phrase("attention.cloud-disk", { node, disks: names.join(", ") }),
      causes: [],
      since: null,
      remedies: [],
    };
  });
