import type { Step, Turn } from "@/lab/torture/month/steps/step";

const cloneOf = ({ cluster, application }: Turn): string | undefined =>
  application.groups.find((name) => cluster.groups[name]?.kind === "promotable");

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
  drain: {
    weight: 2,
    play: ({ scene, clusterId, node }) => scene.ask({ type: "node.drain", clusterId, node }),
  },
  "stop-service": {
    weight: 2,
    play: ({ scene, clusterId, node }) => scene.ask({ type: "node.stop-service", clusterId, node }),
  },
  "restart-server": {
    weight: 1,
    play: ({ scene, clusterId, node }) => scene.ask({ type: "node.restart-server", clusterId, node }),
  },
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
  "resource-maintenance": {
    weight: 1,
    async play({ scene, clusterId, dataSet: { resource } }) {
      if (await scene.ask({ type: "resource.maintenance", clusterId, resource, on: true }))
        await scene.ask({ type: "resource.maintenance", clusterId, resource, on: false });
    },
  },
  maintenance: {
    weight: 1,
    async play({ scene, clusterId }) {
      if (await scene.ask({ type: "cluster.maintenance", clusterId, on: true }))
        await scene.ask({ type: "cluster.maintenance", clusterId, on: false });
    },
  },
  "node-maintenance": {
    weight: 1,
    async play({ scene, clusterId, node }) {
      if (await scene.ask({ type: "node.maintenance", clusterId, node, on: true }))
        await scene.ask({ type: "node.maintenance", clusterId, node, on: false });
    },
  },
  "group-maintenance": {
    weight: 1,
    async play({ scene, clusterId, application, pick }) {
      const group = pick(application.groups);
      if (await scene.ask({ type: "group.maintenance", clusterId, group, on: true }))
        await scene.ask({ type: "group.maintenance", clusterId, group, on: false });
    },
  },
  pause: {
    weight: 1,
    play: ({ scene, clusterId, node }) => scene.ask({ type: "node.pause", clusterId, node }),
  },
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
