import { until } from "@/lab/stand/until";
import { cableOf } from "@/lab/torture/month/cables";
import { requireProtected } from "@/lab/torture/month/follow-advice";
import { isShownProtected, type Step, type Turn } from "@/lab/torture/month/steps/step";
import { isUpToDate } from "@/protocol/application";

const FAILOVER_SECONDS = 90;
const NOTICE_SECONDS = 10;

/** Only the turn's node gets power again. */
async function cutPower({ scene, cluster, node }: Turn): Promise<void> {
  await Promise.all(Object.keys(cluster.nodes).map((name) => scene.host(name).crash()));
  await scene.host(node).start();
}

async function crash(turn: Turn): Promise<void> {
  const { scene, node } = turn;
  await scene.host(node).crash();
  if (isShownProtected(turn) && !(await scene.serves(FAILOVER_SECONDS)))
    scene.violated(`the application was shown as protected, but did not survive the crash of ${node}`);
  // The next step must not be judged by what the console showed before this one.
  await until(
    "the crash is seen",
    NOTICE_SECONDS,
    async () => (await scene.cluster()).nodes[node]?.state !== "up",
  ).catch(() => null);
}

export const switchOff = ({ scene, clusterId, node }: Turn): Promise<boolean> =>
  scene.ask({ type: "node.fence", clusterId, node, action: "off", confirmName: node, reason: "broken" });

/** A green verdict is a promise about the owner's death (L9). */
export const crashOwner: Step = {
  weight: 1,
  mayFailOver: true,
  play: (turn) => crash({ ...turn, node: turn.owner }),
};

const isDamaged = ({ scene, cluster, dataSet }: Turn): boolean =>
  scene.evicted.size > 0 ||
  scene.otherSite !== null ||
  cluster.state !== "up" ||
  Object.values(cluster.nodes).some(({ state, agent }) => state !== "up" || agent !== "connected") ||
  dataSet.copies.some((copy) => copy.standing !== "absent" && !isUpToDate(copy));

/** Faults stay until the step `repair`, or until the service needs their repair. So commands meet a damaged cluster. */
export const faults = {
  crash: { weight: 3, mayFailOver: true, play: crash },
  "switch-off": { weight: 2, mayFailOver: true, play: switchOff },
  "power-cut": {
    weight: 1,
    mayFailOver: true,
    play: cutPower,
  },
  /** One node returns, and the others are confirmed as off. Only its data then keeps it from serving. */
  "return-alone": {
    weight: 1,
    mayFailOver: true,
    async play(turn) {
      const { scene, clusterId, cluster, node } = turn;
      await cutPower(turn);
      await scene.host(node).booted();
      await until(`${node} reports`, 60, async () => (await scene.cluster()).seenBy === node).catch(
        () => null,
      );
      for (const other of Object.keys(cluster.nodes).filter((name) => name !== node))
        if (!(await scene.host(other).running()))
          await scene.ask({
            type: "node.confirm-off",
            clusterId,
            node: other,
            confirmName: other,
            reason: "off",
          });
    },
  },
  "fail-resource": {
    weight: 1,
    mayFailOver: true,
    play: ({ scene, clusterId, dataSet: { resource }, node }) =>
      scene.ask({ type: "resource.fail", clusterId, resource, node }),
  },
  cable: {
    weight: 2,
    play: ({ scene, cluster, node }) => scene.host(node).unplug(cableOf(cluster)),
  },
  "agent-off": {
    weight: 1,
    async play({ scene, node }) {
      if (!(await scene.host(node).running())) return;
      scene.agentless.add(node);
      await scene.host(node).run(["systemctl", "stop", "understudy-agent"]);
    },
  },
  repair: {
    weight: 6,
    isPossible: isDamaged,
    async play({ scene }) {
      await requireProtected(scene);
      for (const name of scene.evicted) await scene.requireNoLeftovers(name, "node");
      scene.evicted.clear();
    },
  },
} satisfies Record<string, Step>;
