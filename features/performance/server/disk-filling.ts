import { isLow } from "@/features/performance/model/disk-forecast";
import type { LoadRecorder } from "@/features/performance/server/load-recorder";
import { phrase } from "@/protocol/phrase";
import { isFull } from "@/server/attention/kinds/disk-full";
import type { FindTrouble, Trouble } from "@/server/attention/situation";

/** Warns before `disk-full` does. The text has no figures, because an acknowledgement ends when the text changes. */
export const diskFilling =
  (recorder: LoadRecorder): FindTrouble =>
  ({ definition, hosts }) =>
    definition.nodes.flatMap(({ name: node, serverId }): Trouble[] => {
      const disks = (hosts[node]?.fileSystems ?? []).filter((each) => !isFull(each));
      const forecast = new Set(recorder.fillingOn(serverId));
      const filling = disks.find(({ mountPoint }) => forecast.has(mountPoint));
      const path = (filling ?? disks.find(isLow))?.mountPoint;
      if (path === undefined) return [];
      return [
        {
          kind: "disk-filling",
          level: "at-risk",
          since: null,
          causes: [],
          about: { kind: "node", name: node },
          phrase: phrase(filling ? "attention.disk-filling" : "attention.disk-low", { node, path }),
          remedies: [{ do: "performance", node }],
        },
      ];
    });
