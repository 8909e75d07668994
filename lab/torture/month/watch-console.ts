import { startPager } from "@/lab/stand/pager";
import { falseComfort, type Look } from "@/lab/torture/month/false-comfort";
import type { Scene } from "@/lab/torture/month/scene";
import { repeat } from "@/lab/torture/repeat";
import { applicationState } from "@/protocol/application-health";

const EVERY_MS = 1000;

/** Records what the console shows and sends beside what the client gets. */
export async function watchConsole(scene: Scene): Promise<{ violations(): string[]; stop(): Promise<void> }> {
  const pager = await startPager(scene.place.stand, "Pager", [
    "service-down",
    "failover",
    "at-risk",
    "recovered",
  ]);
  const looks: Look[] = [];
  const look = async () => {
    const { cluster, application } = await scene.now();
    looks.push({
      at: performance.now(),
      isGreen: applicationState(cluster, application) === "online",
      problems: cluster.attention.map(({ phrase }) => phrase.fallback),
      wroteAt: scene.ledger.wroteAt,
    });
  };
  // Later errors are ignored, so this one shows that looking works.
  await look();
  // A step may have deleted the application, or stopped the console.
  const endWatching = repeat(EVERY_MS, () =>
    look().catch(() =>
      looks.push({ at: performance.now(), isGreen: false, problems: [], wroteAt: scene.ledger.wroteAt }),
    ),
  );
  return {
    violations: () => falseComfort(looks, pager.pages),
    async stop() {
      await endWatching();
      await pager.close();
      scene.say(
        `Compared ${looks.length} looks (${looks.filter(({ isGreen }) => isGreen).length} green) and ${pager.pages.length} messages with the client.`,
      );
    },
  };
}
