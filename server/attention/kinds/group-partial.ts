import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";
import { isWanted, PASSING_MS } from "@/server/clusters/service-down";

/** Partially online groups. Resources that an administrator took offline do not count. */
export const groupPartial: FindTrouble = ({ cluster, definition, now }) =>
  Object.values(cluster.groups)
    .filter(
      ({ state, since }) => state === "partially-online" && (since === null || now - since >= PASSING_MS),
    )
    .filter((group) => isWanted(group, definition))
    .flatMap(({ name, resources, since, reason }) => {
      const missing = resources.filter((each) => {
        const resource = cluster.resources[each];
        return resource?.state !== "online" && resource?.reason?.code !== "reason.taken-offline";
      });
      const [first] = missing;
      const lacksPromoted = reason?.code === "reason.not-promoted";
      if (first === undefined && !lacksPromoted && reason?.code !== "reason.not-everywhere") return [];
      return [
        {
          kind: "group-partial",
          level: "at-risk",
          about: { kind: "group", name },
          since,
          isSymptom: true,
          phrase:
            first === undefined
              ? phrase(lacksPromoted ? "attention.group-not-promoted" : "attention.group-not-everywhere", {
                  group: name,
                })
              : phrase("attention.group-partial", { group: name, resources: missing.join(", ") }),
          causes: [(first === undefined ? reason : cluster.resources[first]?.reason) ?? []].flat(),
          remedies: [
            { do: "show-log", resource: first ?? name, node: null },
            { do: "bring-online", kind: "group", name },
          ],
        },
      ];
    });
