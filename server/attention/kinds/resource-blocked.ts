import { byResource } from "@/protocol/clone-instance";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/**
 * Resources that the cluster does not touch until their failure is cleaned up: they could not be stopped, or their settings
 * (on-fail=block) demand it.
 */
export const resourceBlocked: FindTrouble = ({ cluster }) => {
  const failuresOf = byResource(cluster.failures, ({ resource }) => resource);
  return Object.values(cluster.resources)
    .filter(({ state }) => state === "blocked")
    .map(({ name, nodes, group, since }) => {
      const failures = failuresOf(name);
      const doesNotStop = failures.some(({ operation }) => operation === "stop");
      return {
        kind: "resource-blocked",
        level: "down",
        about: { kind: "resource", name },
        since,
        phrase: phrase(doesNotStop ? "attention.resource-blocked" : "attention.resource-left-alone", {
          resource: name,
          nodes: nodes.join(", ") || "–",
        }),
        causes: failures.map(({ node, reason, exitText }) =>
          phrase("attention.cause.failure", { node, text: reason || exitText }),
        ),
        remedies: [
          { do: "show-log", resource: name, node: null },
          group
            ? { do: "bring-online", kind: "group", name: group }
            : { do: "bring-online", kind: "resource", name },
        ],
      };
    });
};
