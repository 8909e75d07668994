import { protectAgain } from "@/lab/torture/month/follow-advice";
import { nodeCount, type Step, type Turn } from "@/lab/torture/month/steps/step";
import { newestCopyOf } from "@/protocol/application";
import type { Edit } from "@/protocol/edit";

const edit = async ({ scene, clusterId }: Turn, change: Edit): Promise<boolean> =>
  scene.ask({
    type: "configuration.change",
    clusterId,
    expectedRevision: (await scene.cluster()).revision,
    edits: [change],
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
  maintenance: {
    weight: 1,
    async play({ scene, clusterId }) {
      if (await scene.ask({ type: "cluster.maintenance", clusterId, on: true }))
        await scene.ask({ type: "cluster.maintenance", clusterId, on: false });
    },
  },
  rename: {
    weight: 1,
    play(turn) {
      const id = turn.pick(turn.application.groups);
      return edit(turn, { type: "rename", id, name: `Part-${turn.cluster.revision}` });
    },
  },
  "possible-owners": {
    weight: 1,
    isPossible: (turn) => nodeCount(turn) > 1,
    async play(turn) {
      const [id, all] = [turn.application.name, Object.keys(turn.cluster.nodes)];
      if (
        await edit(turn, {
          type: "set-possible-owners",
          id,
          owners: all.filter((name) => name !== turn.node),
        })
      )
        await edit(turn, { type: "set-possible-owners", id, owners: all });
    },
  },
  "delete-part": {
    weight: 1,
    isPossible: ({ application }) => application.groups.length > 1,
    async play(turn) {
      const { scene, clusterId, cluster, application, pick } = turn;
      const part = pick([...application.groups, ...application.rules]);
      const resources = cluster.groups[part]?.resources;
      const isDeleted = resources
        ? await scene.ask({ type: "group.delete", clusterId, group: part, resources })
        : await edit(turn, { type: "remove-element", section: "constraints", id: part });
      if (isDeleted) scene.violated(`${part} was deleted without its application`);
    },
  },
  "go-back": {
    weight: 2,
    async play({ scene, clusterId, cluster: { revision: now }, pick }) {
      const revision = pick(Array.from({ length: now }, (_, index) => index + 1));
      const goBack = async (to: number) =>
        scene.ask({
          type: "configuration.revert",
          clusterId,
          expectedRevision: (await scene.cluster()).revision,
          revision: to,
        });
      // That revision may be one in maintenance, or one without the application.
      if (await goBack(revision)) await goBack(now);
    },
  },
  /** Deletes the application, and makes it again from the copy that the console named. */
  "delete-application": {
    weight: 1,
    // MariaDB is set up on exactly two nodes.
    isPossible: (turn) => nodeCount(turn) === 2,
    async play({ scene, clusterId }) {
      if (!(await protectAgain(scene)))
        return scene.violated("the application could not be protected again from the console");
      const { cluster, application, dataSet } = await scene.now();
      const newest = newestCopyOf(dataSet);
      if (!newest) return scene.violated("no copy is shown as the newest");
      if (
        !(await scene.ask({
          type: "application.delete",
          clusterId,
          application: application.name,
          groups: application.groups,
        }))
      )
        return;
      await scene.ledger.stop();
      for (const name of Object.keys(cluster.nodes)) await scene.requireNoLeftovers(name);
      await scene.subject.create(scene.place, scene.host(newest.place), false);
      scene.ledger.start();
    },
  },
} satisfies Record<string, Step>;
