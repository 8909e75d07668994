import { setTimeout as pause } from "node:timers/promises";
import { farmsOf } from "@/features/load-balancing/compiler/read-farms";
import type { LiveFarm } from "@/features/load-balancing/protocol";
import { concludeFarm } from "@/features/load-balancing/server/farm-state";
import type { Site } from "@/features/load-balancing/server/inspect-farm";

const SECONDS = 3;

/** Asks the servers now; their regular reports are up to ten seconds old. A server that does not answer is unknown. */
export async function readLiveFarms({ hub, definition, state }: Site): Promise<LiveFarm[]> {
  const farms = farmsOf(definition);
  const asked = definition.nodes.filter(
    ({ name }) =>
      state?.nodes[name]?.agent === "connected" &&
      farms.some(({ servers }) => servers.some(({ node }) => node === name)),
  );
  const answers = await Promise.all(
    asked.map(({ serverId }) =>
      // The hub waits much longer for an agent that has just crashed.
      Promise.race([
        hub.runTask(serverId, "farm.read", {}, { deadlineSeconds: SECONDS }).catch(() => null),
        pause(SECONDS * 1000, null),
      ]),
    ),
  );
  return farms.map((farm) =>
    concludeFarm(farm, {
      reportsOf: (node) => answers[asked.findIndex(({ name }) => name === node)]?.farms,
      nodesOf: (resource) => (state?.seenBy ? (state.resources[resource]?.nodes ?? null) : null),
    }),
  );
}
