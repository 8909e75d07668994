import { requireProtected } from "@/lab/torture/month/follow-advice";
import type { Scene } from "@/lab/torture/month/scene";
import { makePair } from "@/lab/torture/month/set-up-scene";
import { nodeCount, type Step, type Turn } from "@/lab/torture/month/steps/step";
import { newestCopyOf } from "@/protocol/application";

/** MariaDB and a replicated disk are set up on exactly two nodes. */
const canSetUpAgain = (turn: Turn): boolean => nodeCount(turn) === 2 && turn.scene.otherSite === null;

/** Makes the application again from the copy that the console named before `remove`, which returns whether it did. */
async function removeAndSetUpAgain(scene: Scene, remove: () => Promise<boolean>): Promise<void> {
  await requireProtected(scene);
  const { cluster, dataSet } = await scene.now();
  const newest = newestCopyOf(dataSet);
  if (!newest) return scene.violated("no copy is shown as the newest");
  if (!(await remove())) return;
  await scene.ledger.stop();
  const hosts = Object.keys(cluster.nodes);
  for (const name of hosts) await scene.requireNoLeftovers(name, "application");
  const { stand } = scene.place;
  if (!(await stand.client.state()).clusters[cluster.id])
    scene.place = { ...scene.place, clusterId: await makePair(stand, scene.subject, hosts) };
  await scene.subject.create(scene.place, scene.host(newest.place), false);
  scene.ledger.start();
}

/** Steps that end the application, or the console's hold on it, and begin again with its data. */
export const removals = {
  "delete-application": {
    weight: 1,
    isPossible: canSetUpAgain,
    play: ({ scene, clusterId, application: { name, groups } }) =>
      removeAndSetUpAgain(scene, () =>
        scene.ask({ type: "application.delete", clusterId, application: name, groups }),
      ),
  },
  "stop-synchronising": {
    weight: 1,
    isPossible: (turn) => turn.dataSet.kind === "folder" && nodeCount(turn) > 1,
    play: ({ scene, clusterId, dataSet: { resource } }) =>
      removeAndSetUpAgain(scene, () => scene.ask({ type: "resource.delete", clusterId, resource })),
  },
  destroy: {
    weight: 1,
    isPossible: canSetUpAgain,
    play: ({ scene, clusterId, cluster }) =>
      removeAndSetUpAgain(scene, () =>
        scene.ask({ type: "cluster.destroy", clusterId, confirmName: cluster.name, reason: "a new start" }),
      ),
  },
  release: {
    weight: 1,
    // A link names the other cluster by an id that adoption does not keep.
    isPossible: ({ scene }) => scene.otherSite === null,
    async play({ scene, clusterId, cluster }) {
      await requireProtected(scene);
      if (!(await scene.ask({ type: "cluster.release", clusterId }))) return;
      if (!(await scene.serves(30))) scene.violated("the released cluster does not serve");
      const { client } = scene.place.stand;
      const serverIds = Object.values(cluster.nodes).map(({ serverId }) => serverId);
      await client.operate({ type: "cluster.adopt", serverIds });
      const id = await client.waitForState("the adopted cluster", 30, ({ clusters }) =>
        Object.keys(clusters).find((each) => each !== clusterId),
      );
      scene.place = { ...scene.place, clusterId: id };
    },
  },
} satisfies Record<string, Step>;
