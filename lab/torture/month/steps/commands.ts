import { maintenanceOf } from "@/lab/torture/month/follow-advice";
import type { Step, Turn } from "@/lab/torture/month/steps/step";

const cloneOf = ({ cluster, application }: Turn): string | undefined =>
  application.groups.find((name) => cluster.groups[name]?.kind === "promotable");

const onNode = (
  type: "node.drain" | "node.stop-service" | "node.restart-server" | "node.pause",
  weight: number,
): Step => ({
  weight,
  play: ({ scene, clusterId, node }) => scene.ask({ type, clusterId, node }),
});

const maintenance = (kind: "cluster" | "node" | "group" | "resource", nameIn = (_: Turn) => ""): Step => ({
  weight: 1,
  async play(turn) {
    const { scene, clusterId } = turn;
    const target = { kind, name: nameIn(turn) };
    if (await scene.ask(maintenanceOf(target, clusterId, true)))
      await scene.ask(maintenanceOf(target, clusterId, false));
  },
});

/** Ordinary commands, also those that the console must refuse. */
export const commands = {
  move: {
    weight: 3,
    play: ({ scene, clusterId, cluster, application, pick }) =>
      scene.ask({
        type: "group.move",
        clusterId,
        group: application.name,
        node: pick(Object.keys(cluster.nodes)),
      }),
  },
  "move-promoted": {
    weight: 1,
    isPossible: (turn) => cloneOf(turn) !== undefined,
    play: (turn) =>
      turn.scene.ask({
        type: "group.move-promoted",
        clusterId: turn.clusterId,
        group: cloneOf(turn) ?? "",
        node: turn.node,
      }),
  },
  drain: onNode("node.drain", 2),
  "stop-service": onNode("node.stop-service", 2),
  "restart-server": onNode("node.restart-server", 1),
  offline: {
    weight: 1,
    async play({ scene, clusterId, application, pick }) {
      const group = pick(application.groups);
      if (await scene.ask({ type: "group.take-offline", clusterId, group }))
        await scene.ask({ type: "group.bring-online", clusterId, group });
    },
  },
  /** The group may go on serving without the resource that protects its data, and is then asked to move. */
  "resource-offline": {
    weight: 1,
    async play({ scene, clusterId, application, dataSet: { resource }, node }) {
      if (!(await scene.ask({ type: "resource.take-offline", clusterId, resource }))) return;
      if (await scene.serves(3))
        await scene.ask({ type: "group.move", clusterId, group: application.name, node });
      await scene.ask({ type: "resource.bring-online", clusterId, resource });
    },
  },
  "resource-maintenance": maintenance("resource", ({ dataSet }) => dataSet.resource),
  maintenance: maintenance("cluster"),
  "node-maintenance": maintenance("node", ({ node }) => node),
  "group-maintenance": maintenance("group", ({ application, pick }) => pick(application.groups)),
  pause: onNode("node.pause", 1),
  "stop-cluster": {
    weight: 1,
    play: ({ scene, clusterId, cluster }) =>
      scene.ask({
        type: "cluster.stop-service",
        clusterId,
        confirmName: cluster.name,
      }),
  },
  "update-servers": {
    weight: 1,
    play: ({ scene, clusterId }) =>
      scene.ask({ type: "cluster.update-servers", clusterId, updates: "security" }),
  },
  "copy-database": {
    weight: 1,
    isPossible: ({ dataSet }) => dataSet.kind === "database",
    play: ({ scene, clusterId, dataSet: { resource }, node }) =>
      scene.ask({ type: "database.copy", clusterId, resource, node }),
  },
  "release-log": {
    weight: 1,
    isPossible: ({ dataSet }) => dataSet.kind === "database",
    play: ({ scene, clusterId, dataSet: { resource } }) =>
      scene.ask({ type: "database.release-log", clusterId, resource }),
  },
  "compare-disk": {
    weight: 1,
    isPossible: ({ dataSet }) => dataSet.kind === "replicated-disk",
    play: ({ scene, clusterId, dataSet: { resource } }) =>
      scene.ask({ type: "replicated-disk.compare", clusterId, resource }),
  },
} satisfies Record<string, Step>;
