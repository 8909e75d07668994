import { until } from "@/lab/stand/until";
import { requireProtected } from "@/lab/torture/month/follow-advice";
import { readSite, requireRecoveryPoint, resource } from "@/lab/torture/month/sites";
import { goBackAndForth } from "@/lab/torture/month/steps/edits";
import type { Step, Turn } from "@/lab/torture/month/steps/step";
import type { Place } from "@/lab/torture/month/subjects/subject";

/** A step that needs a second site. */
const withSite = (weight: number, play: (turn: Turn, other: Place) => Promise<unknown>): Step => ({
  weight,
  isPossible: ({ scene }) => scene.otherSite !== null,
  play: async (turn) => turn.scene.otherSite && play(turn, turn.scene.otherSite),
});

export const siteSteps = {
  "switch-sites": withSite(6, async ({ scene }, { clusterId }) => {
    if (await scene.ask({ type: "remote-site.switch", clusterId, resource, reason: "planned" }))
      scene.swapSites();
  }),
  rehearse: withSite(3, ({ scene }, { clusterId }) =>
    scene.ask({ type: "remote-site.rehearse", clusterId, resource }),
  ),
  "go-back-at-standby": withSite(4, (turn, other) => goBackAndForth(turn, other)),
  "crash-standby-site": withSite(2, ({ scene }, { servers }) =>
    Promise.all(servers.map((name) => scene.host(name).crash())),
  ),
  /** The link is made again by the next repair. */
  unlink: withSite(1, async ({ scene, clusterId }) => {
    await requireProtected(scene);
    if (await scene.ask({ type: "remote-site.unlink", clusterId, resource }))
      for (const { name } of scene.place.stand.lab.hosts) await scene.requireNoLeftovers(name, "application");
  }),
  /** The standby takes over. It may lose the writes after the recovery point that the dialog shows, and no others. */
  "lose-site": withSite(3, async ({ scene }, other) => {
    await requireProtected(scene);
    await requireRecoveryPoint(scene, other);
    await Promise.all(scene.place.servers.map((name) => scene.host(name).crash()));
    const since = await until("a takeover is offered", 90, async () => {
      const { needsChoice, link } = await readSite(other);
      return needsChoice && link?.receivedAt;
    });
    const { clusterId } = other;
    if (!(await scene.ask({ type: "remote-site.switch", clusterId, resource, force: true, reason: "lost" })))
      return;
    scene.ledger.excuse(performance.now() - (Date.now() - since), performance.now());
    scene.swapSites();
  }),
} satisfies Record<string, Step>;
