import { protectAgain } from "@/lab/torture/month/follow-advice";
import type { Step, Turn } from "@/lab/torture/month/steps/step";
import { isUpToDate } from "@/protocol/application";

const FAILOVER_SECONDS = 90;

/** Faults stay until the step `repair`, or until the service needs their repair. So commands meet a damaged cluster. */
export const faults = {
  crash: {
    weight: 3,
    async play({ scene, cluster, dataSet, node }) {
      const isProtected = (cluster.survives ?? 0) > 0 && dataSet.copies.filter(isUpToDate).length > 1;
      await scene.host(node).crash();
      if (isProtected && !(await scene.serves(FAILOVER_SECONDS)))
        scene.violated(`the application was shown as protected, but did not survive the crash of ${node}`);
    },
  },
  "switch-off": {
    weight: 2,
    play: ({ scene, clusterId, node }) =>
      scene.ask({ type: "node.fence", clusterId, node, action: "off", confirmName: node, reason: "broken" }),
  },
  "power-cut": {
    weight: 1,
    async play({ scene, cluster, node }) {
      await Promise.all(Object.keys(cluster.nodes).map((name) => scene.host(name).crash()));
      await scene.host(node).start();
    },
  },
  cable: {
    weight: 2,
    async play({ scene, node }) {
      scene.unplugged.add(node);
      await scene.host(node).unplug("private");
    },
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
    weight: 5,
    async play({ scene }: Pick<Turn, "scene">) {
      if (!(await protectAgain(scene)))
        scene.violated("the application could not be protected again from the console");
      for (const name of scene.evicted) await scene.requireNoLeftovers(name);
      scene.evicted.clear();
    },
  },
} satisfies Record<string, Step>;
