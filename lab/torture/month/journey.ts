import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { keepEvidence } from "@/lab/torture/month/evidence";
import { requireProtected } from "@/lab/torture/month/follow-advice";
import { steps, subjects } from "@/lab/torture/month/play-month";
import { playStep, protectedOwner } from "@/lab/torture/month/play-step";
import type { Scene } from "@/lab/torture/month/scene";
import { setUpScene } from "@/lab/torture/month/set-up-scene";
import type { Step, Turn } from "@/lab/torture/month/steps/step";
import { watchConsole } from "@/lab/torture/month/watch-console";

const SLOW_SECONDS = 180;

/** Waits until the standby has the clients' address, and takes writes. */
async function standbyServes({ scene, cluster, owner }: Turn): Promise<void> {
  const standbys = Object.keys(cluster.nodes).filter((name) => name !== owner);
  await until("a standby has the address", SLOW_SECONDS, async () => {
    const addresses = await Promise.all(standbys.map((name) => scene.host(name).run(["ip", "address"])));
    return addresses.join().includes(` ${scene.place.address}/`);
  });
  expect(await scene.serves(SLOW_SECONDS)).toBe(true);
}

/**
 * Declares the life of one cluster with this kind of application, while a client writes. Each step begins and ends with a green
 * verdict. It may not be refused, lose an acknowledged write, or show green while the client fails.
 */
export function journeyOf(kind: keyof typeof subjects): void {
  let stand: Stand;
  let scene: Scene;
  let watch: Awaited<ReturnType<typeof watchConsole>>;

  async function greenOwner(): Promise<string> {
    await requireProtected(scene);
    return until("a green verdict", SLOW_SECONDS, () => protectedOwner(scene)).catch(async (thrown) => {
      await keepEvidence(scene, `test-results/journey-${kind}-${Date.now()}`);
      throw thrown;
    });
  }

  async function play(step: Step, on: "owner" | "standby", then?: (turn: Turn) => Promise<unknown>) {
    const owner = await greenOwner();
    const now = await scene.now();
    const node =
      on === "owner" ? owner : (Object.keys(now.cluster.nodes).findLast((name) => name !== owner) ?? "");
    const pick = <T>(list: readonly T[]) => (list.find((each) => each === node) ?? list[0]) as T;
    const turn = { ...now, scene, clusterId: now.cluster.id, owner, node, pick };
    const checked = async () => {
      scene.problem = null;
      await step.play(turn);
      expect(scene.problem).toBeNull();
      await then?.(turn);
    };
    await playStep(expect.getState().currentTestName ?? "", { ...step, play: checked }, turn);
    const violations = [...scene.violations.splice(0), ...watch.violations()];
    if (violations.length > 0) await keepEvidence(scene, `test-results/journey-${kind}-${Date.now()}`);
    expect(violations).toEqual([]);
  }

  beforeAll(async () => {
    stand = await openStand({ name: `journey-${process.pid}`, ...subjects[kind].lab });
    scene = await setUpScene(stand, subjects[kind], console.log);
    await greenOwner();
    watch = await watchConsole(scene);
  });

  afterAll(async () => {
    await watch?.stop();
    await scene?.ledger.stop();
    await stand?.close();
  });

  describe(kind, { timeout: 1_200_000 }, () => {
    it("moves", () => play(steps.move, "standby", standbyServes));

    it("fails over when the clients' cable is pulled", async () => {
      const pull = { weight: 1, play: ({ owner }: Turn) => scene.host(owner).unplug("public") };
      await play(pull, "owner", (turn) =>
        standbyServes(turn).finally(() => scene.host(turn.owner).plug("public")),
      );
    });

    it("serves without the private cable, and is shown as protected only if it copies over the other one", () =>
      play(steps.cable, "standby", async () => {
        await until("the verdict", SLOW_SECONDS, async () => {
          const { cluster, application } = await scene.now();
          const isSeen = Object.values(cluster.networks).some(({ state }) => state !== "up");
          return (
            isSeen && cluster.verdicts[application.name]?.answer === (kind === "folder" ? "may-lose" : "no")
          );
        });
        expect(await scene.serves(SLOW_SECONDS)).toBe(true);
      }));

    it("fails over when the owner crashes", () => play(steps.crash, "owner", standbyServes));

    it("moves when the owner's cluster service is stopped", () =>
      play(steps["stop-service"], "owner", standbyServes));

    it("gets a new server for a dead owner", () => play(steps["replace-server"], "owner"));

    it("gets a third node, and leaves nothing on it when that is evicted", async () => {
      await play(steps["add-node"], "owner");
      await play(steps.evict, "standby", ({ node }) => scene.requireNoLeftovers(node, "node"));
    });

    it("leaves only its data when it is deleted, and is made again from them", async () => {
      await play(steps["delete-application"], "owner");
      await greenOwner();
      expect(scene.ledger.total).toBeGreaterThan(50);
    });
  });
}
