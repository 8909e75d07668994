import { making, placesOf, undoing } from "@/lab/database-pasts/past";
import { until } from "@/lab/stand/until";
import { requireProtected } from "@/lab/torture/month/follow-advice";
import { isShownProtected, type Step } from "@/lab/torture/month/steps/step";

export const settings = {
  /** The servers have had the harmless pasts from the start. Each other one must be named, and is then repaired. */
  "change-setting": {
    weight: 4,
    isPossible: (turn) =>
      turn.scene.subject.pasts !== undefined &&
      isShownProtected(turn) &&
      Object.values(turn.cluster.nodes).every(({ state, agent }) => state === "up" && agent === "connected"),
    async play({ scene, clusterId, dataSet: { resource, copies }, owner, pick }) {
      const { pasts } = scene.subject;
      if (!pasts) return;
      const past = pick(pasts.all.filter(({ shown }) => shown));
      const standbys = copies.flatMap(({ place, standing }) => (standing === "current" ? [place] : []));
      const hosts = placesOf(past, owner, standbys).map((name) => scene.host(name));
      scene.say(`  ${past.name}`);
      for (const host of hosts) await pasts.run(host, making(past));
      await until(`a warning about ${past.name}`, 120, async () =>
        (await scene.cluster()).attention.some(
          ({ kind, causes }) =>
            kind === "database-not-protected" && causes.some(({ fallback }) => past.shown?.test(fallback)),
        ),
      );
      // The repair takes what the console lists, and standbys are monitored less often than the primary.
      const warnedAt = Date.now();
      await until("a new report of each copy", 60, async () =>
        (await scene.cluster()).databases[0]?.copies.every(({ report }) => !report || report.at > warnedAt),
      );
      if (past.byHand) for (const host of hosts) await pasts.run(host, undoing(past));
      else await scene.ask({ type: "database.repair", clusterId, resource });
      await requireProtected(scene);
      await until(
        "the protection",
        120,
        async () => (await scene.cluster()).databases[0]?.state === "protected",
      );
    },
  },
} satisfies Record<string, Step>;
