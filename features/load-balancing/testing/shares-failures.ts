import { expect, it, onTestFinished } from "vitest";
import type { DiskScene } from "@/e2e/disk-scene";
import {
  answeredBy,
  closedByServer,
  datagramAnswers,
  lostOf,
  underLoad,
  waitingClients,
} from "@/features/load-balancing/testing/clients";
import {
  cutPower,
  ECHO_PORT,
  farmIs,
  slow,
  startEcho,
  THREE,
} from "@/features/load-balancing/testing/farm-lab";
import { revisionOf } from "@/features/load-balancing/testing/farm-scene";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { SwitchControl } from "@/lab/switch-control";

/** Needs the farm Shop on three nodes, and delta as a client. */
export function sharesFailures(scene: () => DiskScene): void {
  const lab = () => scene().stand.lab;
  const web = () => ({ host: groupAddress(lab(), 1), port: 80 });
  const without = (node: string) => THREE.filter((each) => each !== node);
  const recovered = () => answeredBy(web(), THREE).then(() => farmIs(scene(), "Shop", "serving"));

  const groupIs = (state: string) =>
    scene().stand.client.waitForState(
      `Shop is ${state}`,
      60,
      ({ clusters }) => clusters[scene().clusterId]?.groups.Shop?.state === state,
    );

  /** A request that the failing server had already accepted cannot be saved. No other may be lost. */
  async function expectTakeover(node: string, fail: () => Promise<unknown>): Promise<void> {
    let failedAt = 0;
    const outcomes = await underLoad(web(), async () => {
      await fail();
      failedAt = performance.now();
      await answeredBy(web(), without(node));
    });
    console.log(
      `${node}: ${lostOf(outcomes).length} of ${outcomes.length} lost ${JSON.stringify(lostOf(outcomes))}, slowest ${Math.round(Math.max(...outcomes.map(({ ms }) => ms)))} ms`,
    );
    expect(
      lostOf(outcomes).filter(({ wasAccepted, startedAt }) => !wasAccepted || startedAt > failedAt),
    ).toEqual([]);
  }

  it("in a partition with clients on both sides, no share has two owners, even without fencing", async () => {
    const power = new SwitchControl(lab());
    const fromDelta = async () =>
      (
        await lab()
          .host("delta")
          .exec([
            "curl",
            "--silent",
            "--parallel",
            "--parallel-immediate",
            "--max-time",
            "3",
            `http://${web().host}/?[1-30]`,
          ])
      ).stdout;
    await Promise.all(THREE.map((node) => startEcho(lab().host(node), web().host)));
    expect(await fromDelta()).toContain("served by charlie");
    await power.behave({ refuses: true });
    // This machine reaches both sides; delta reaches only charlie.
    const answers = await datagramAnswers({ ...web(), port: ECHO_PORT }, async () => {
      await lab().partition(["charlie", "delta"]);
      await answeredBy(web(), without("charlie"));
      expect(await fromDelta()).toBe("");
      expect(await lab().host("charlie").running()).toBe(true);
      await lab().heal();
      await power.behave({});
      await recovered();
    });
    expect(new Set(answers.flat())).toEqual(new Set(THREE));
    expect(answers.filter((servers) => servers.length > 1)).toEqual([]);
  });

  it.each(THREE)("the others take over when %s crashes", async (node) => {
    await recovered();
    await expectTakeover(node, () => cutPower(lab(), node));
    await recovered();
  });

  it("the clients of a crashed server get a reset, and no others", async () => {
    // The servers that will take over still know the clients' ports from closed connections.
    const setPage = (text: string) => lab().host("bravo").writeFile("/var/www/html/health", text);
    await setPage("broken");
    await answeredBy(web(), without("bravo"));
    const ports = await Promise.all(Array.from({ length: 60 }, () => closedByServer(web())));
    await setPage("all is well, 正常\n");
    await recovered();
    const { states, close } = await waitingClients(web(), ports);
    onTestFinished(close);
    const count = (state: string) => states.filter((each) => each === state).length;
    const openOn = async (node: string) =>
      (
        await lab()
          .host(node)
          .run(["ss", "-Htn", "state", "established", "src", web().host, "dst", lab().gateway])
      )
        .split("\n")
        .filter(Boolean).length;
    const doomed = await openOn("bravo");
    expect(doomed).toBeGreaterThan(0);
    expect(doomed + (await openOn("alpha")) + (await openOn("charlie"))).toBe(states.length);
    await cutPower(lab(), "bravo");
    const since = performance.now();
    await until(
      () => `${doomed} resets (${count("ECONNRESET")} came, ${count("open")} clients wait)`,
      40,
      async () => count("ECONNRESET") >= doomed,
    );
    console.log(`${doomed} clients reset within ${Math.round(performance.now() - since)} ms`);
    expect([count("open"), (await openOn("alpha")) + (await openOn("charlie"))]).toEqual(
      Array(2).fill(states.length - doomed),
    );
    close();
    await recovered();
  });

  it("a server gives up its shares when its cable is pulled or its check fails, and the page says why", async () => {
    const bravo = lab().host("bravo");
    const setPage = (text: string) => bravo.writeFile("/var/www/html/health", text);
    await expectTakeover("bravo", () => bravo.unplug("public")).finally(() => bravo.plug("public"));
    await recovered();
    await expectTakeover("bravo", () => setPage("broken"));
    await scene().screen.shows("The checked page on bravo lacks the expected text", "farm-out");
    await groupIs("partially-online");
    await Promise.all(
      without("bravo").map((node) => lab().host(node).writeFile("/var/www/html/health", "broken")),
    );
    await groupIs("failed");
    await scene().screen.shows("The checked page on charlie lacks the expected text", "farm-down");
    await Promise.all(
      without("bravo").map((node) =>
        lab().host(node).writeFile("/var/www/html/health", "all is well, 正常\n"),
      ),
    );
    await setPage("an older version, 正常");
    await scene().screen.shows("alpha, charlie ≠ bravo", "farm-pages-differ");
    await setPage("all is well, 正常\n");
    await recovered();
  });

  it("a server gives up its shares while its ping target does not answer", async () => {
    const { stand, clusterId } = scene();
    const bravo = lab().host("bravo");
    const setTargets = async (targets: string[]) =>
      stand.client.operate({
        type: "configuration.change",
        clusterId,
        expectedRevision: await revisionOf(scene()),
        edits: [
          { type: "set-network-path", network: "public", targets, patienceSeconds: 2 },
          { type: "set-network-watch", group: "Shop", networks: targets.length > 0 ? ["public"] : [] },
        ],
      });
    await setTargets([lab().gateway]);
    const input =
      "table ip deaf { chain in { type filter hook input priority 0; icmp type echo-reply drop; }; }";
    await bravo.run(["nft", "--file", "-"], { input });
    try {
      await answeredBy(web(), without("bravo"));
    } finally {
      await setTargets([]);
      await bravo.run(["nft", "delete", "table", "ip", "deaf"]);
    }
    await recovered();
  });

  it("the monitor restarts a server whose address was removed or whose process was stopped", async () => {
    const { stand, clusterId } = scene();
    const bravo = lab().host("bravo");
    const faults = {
      "has removed the address": ["ip", "address", "flush", "to", `${web().host}/32`],
      "A service of the farm has ended": ["systemctl", "stop", "understudy-farm-*"],
    };
    for (const [reason, fault] of Object.entries(faults)) {
      await bravo.run(fault, slow);
      await until(reason, 60, async () => (await bravo.run(["crm_mon", "--output-as=xml"])).includes(reason));
      await recovered();
      await stand.client.operate({ type: "cluster.clean", clusterId });
    }
  });

  it("with console and agents off, it survives a killed service, a hung process and a flushed firewall", async () => {
    const { console: server } = scene().stand;
    const alpha = lab().host("alpha");
    const agents = (verb: string) =>
      Promise.all(THREE.map((node) => lab().host(node).run(["systemctl", verb, "understudy-agent"], slow)));
    await server.stop();
    await agents("stop");
    try {
      await expectTakeover("alpha", () => alpha.run(["systemctl", "kill", "--signal=KILL", "nginx"]));
      await alpha.run(["systemctl", "restart", "nginx"]);
      for (const fault of ["systemctl kill --signal=STOP understudy-farm-*", "nft flush ruleset"]) {
        await answeredBy(web(), THREE);
        const processId = () => alpha.run(["systemctl", "show", "--property=MainPID", "understudy-farm-*"]);
        const before = await processId();
        await alpha.run(fault.split(" "));
        await until("a restart", 60, async () => (await processId()) !== before);
      }
      await answeredBy(web(), THREE);
    } finally {
      await server.start();
      await agents("start");
    }
    await recovered();
  });
}
