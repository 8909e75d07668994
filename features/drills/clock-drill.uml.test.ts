// Runs alone: three hosts with their own kernel time out beside another such lab.

import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Pictures } from "@/e2e/pictures";
import { verdictOf, worstOutage } from "@/features/drills/protocol";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";

describe("a cluster of hosts with a kernel of their own, whose clocks follow a common source", () => {
  let stand: Stand;
  let cluster: WebCluster;
  const members = () => stand.lab.host("bravo").run(["crm_node", "--list"]);
  const clockState = async () => (await stand.client.state()).clusters[cluster.id]?.clock;
  const secondsOff = async () =>
    Math.abs(Number(await stand.lab.host("bravo").run(["date", "+%s"])) - Date.now() / 1000);
  const sets = async () => {
    const query = { clusterId: cluster.id, limit: "200" };
    const events = await stand.client.call("listEvents", { query });
    const ofBravo = events.filter(({ kind, node }) => kind === "clock-set" && node === "bravo");
    return ofBravo.map(({ at, text }) => `${text} ${at}`);
  };
  const inStep = () =>
    until("the clocks are in step", 300, async () => {
      const now = await clockState();
      return now?.wrong === null && now.apartMs !== null && now.apartMs < 1000;
    });
  const plan = () => ({
    failure: { kind: "clock-changed" as const, node: "bravo" },
    probes: [{ group: "Web", address: cluster.address, port: 80 }],
    // A request of a machine that is busy with three kernels may be late; a service that stops is away for longer.
    promisedMs: 2000,
  });
  const obstacles = async () => {
    const { obstacles: found } = await stand.client.call("checkDrill", {
      params: { id: cluster.id },
      body: { plan: plan() },
    });
    return found.map(({ code }) => code);
  };
  const startDrill = async () => {
    let left: string[] = [];
    await until(
      () => `a drill may begin (${left})`,
      120,
      async () => {
        left = await obstacles();
        return left.length === 0;
      },
    );
    const id = randomUUID();
    const body = { id, type: "drill.run" as const, clusterId: cluster.id, plan: plan() };
    await stand.client.call("requestOperation", { body: { ...body, confirmName: null } });
    return id;
  };
  const seenWrong = () =>
    stand.client.waitForState("the console names the wrong clock", 60, (state) => {
      const shown = state.clusters[cluster.id];
      const wrong = shown?.clock.wrong;
      return wrong && { ...wrong, state: shown.state };
    });
  const ended = async (id: string, seconds: number) => {
    let last = "";
    return until(
      () => `the drill ends (${last})`,
      seconds,
      async () => {
        const operation = await stand.client.call("getOperation", { params: { id } });
        last = operation.steps.at(-1)?.title.fallback ?? "";
        return ["succeeded", "failed"].includes(operation.state) && operation;
      },
    );
  };
  /** Nothing of a drill is left on the node: no record, no timer. */
  const nothingLeft = async () => {
    const host = stand.lab.host("bravo");
    return (
      (await host.exec(["ls", "/run/understudy/fault.json"])).code !== 0 &&
      !(await host.run(["systemctl", "list-timers", "--all"])).includes("understudy-fault-undo")
    );
  };

  beforeAll(async () => {
    stand = await openStand({ name: `uml-${process.pid}`, servers: 3, kernel: "uml" });
    cluster = await makeWebCluster(stand, { name: "own-kernels", hosts: ["alpha", "bravo"] });
    const { lab, client } = stand;
    const [bravo, source] = [lab.host("bravo"), lab.host("charlie")];
    await until("both nodes are members", 120, async () =>
      /alpha member[\s\S]*bravo member/.test(await members()),
    );
    // Not at once: the nodes must have reported their clocks.
    let found: string[] = [];
    await until(
      () => `a drill of a clock is refused for what is missing (${found})`,
      60,
      async () => {
        found = await obstacles();
        return ["drill.clock-not-decided", "fault.clock-not-kept"].every((code) => found.includes(code));
      },
    );
    await source.run(["apt-get", "update"]);
    const install = ["apt-get", "install", "--yes", "-o", "Dpkg::Options::=--force-confold", "chrony"];
    await source.run(install, { timeoutMs: 120_000 });
    await source.writeFile("/etc/chrony/conf.d/source.conf", "local stratum 5\nallow\n");
    await source.run(["systemctl", "restart", "chrony"]);
    const address = source.addresses.public;
    await changeDefinition(client, cluster.id, [{ type: "set-time", time: { sources: [address] } }], {
      seconds: 240,
    });
    await until("bravo follows the source", 120, async () =>
      (await bravo.run(["chronyc", "-n", "-c", "tracking"])).split(",").includes(address),
    );
    await inStep();
  }, 1_500_000); // the first run makes the hosts' Debian root, kernel and disk
  afterAll(async () => {
    await stand?.close();
  });

  it("has a clock that a drill sets an hour ahead come back in step by itself, and shows both", async () => {
    const { client } = stand;
    const pictures = await Pictures.open(stand.console.url, client.cookie, "test-results/clock-drill");
    try {
      const serving = await fetchPage(cluster.address);
      const setBefore = await sets();
      // chrony needs some seconds, a browser that opens a page may need more: it is there before.
      const notice = await pictures.at(`/clusters/${cluster.id}`, "main");
      const id = await startDrill();
      const [wrong, said] = await Promise.all([seenWrong(), notice("cluster", "[data-clock-wrong=bravo]")]);
      expect(wrong).toMatchObject({ node: "bravo", state: "up" });
      expect(wrong.aheadMs).toBeGreaterThan(3_590_000);
      expect(said.en).toMatch(/The clock of bravo is 3,?\d{3}(\.\d+)? s ahead/);
      expect(said.zh).toContain("bravo");
      expect(await ended(id, 400)).toMatchObject({ state: "succeeded" });
      const { drill } = await client.call("getDrill", { params: { id: cluster.id, drill: id } });
      const { failedAt, undoneAt } = drill.measure ?? {};
      console.log(
        `${verdictOf(drill)}: in step after ${(((undoneAt ?? 0) - (failedAt ?? 0)) / 1000).toFixed(0)} s, away ${worstOutage(drill)} ms`,
      );
      // This machine may have stood still meanwhile, with three kernels on it: then the figures say nothing.
      expect(["passed", "untrusted"]).toContain(verdictOf(drill));
      expect((await clockState())?.wrong).toBeNull();
      expect(await secondsOff()).toBeLessThan(5);
      await until("its events tell both: ahead by the drill, back by chrony", 20, async () => {
        const since = (await sets()).filter((each) => !setBefore.includes(each));
        return (
          since
            .map(([sign]) => sign)
            .sort()
            .join() === "+,-"
        );
      });
      expect(await nothingLeft()).toBe(true);
      expect(await fetchPage(cluster.address)).toBe(serving);
      expect(await members()).toMatch(/alpha member[\s\S]*bravo member/);
      const drills = `/clusters/${cluster.id}/drills`;
      const report = await (await pictures.at(`${drills}/${id}`, "main"))("drill", "[data-testid=drill]");
      expect(report.en).toContain("Set the clock of bravo 60 minutes ahead");
      expect(report.en).toContain("Clock correct again");
      expect(report.zh).toContain("将 bravo 的时钟拨快 60 分钟");
      await (await pictures.at(drills, "main"))("drills", "table");
    } finally {
      await pictures.close();
    }
  }, 600_000);

  it("has it right in the end though the agent was killed midway, and the drill does not call that passed", async () => {
    const bravo = stand.lab.host("bravo");
    const signal = (unit: string, name: string) => bravo.run(["systemctl", "kill", "-s", name, unit]);
    const id = await startDrill();
    await until("the clock is wrong", 60, async () => (await secondsOff()) > 3000);
    // chrony stands still meanwhile, so that whoever puts the clock right is not it.
    await signal("chrony", "STOP");
    try {
      await seenWrong();
      await signal("understudy-agent", "KILL");
      await until("the clock is right again", 60, async () => (await secondsOff()) < 5);
      await until("nothing of the drill is left on bravo", 30, nothingLeft);
    } finally {
      await signal("chrony", "CONT");
    }
    const operation = await ended(id, 400);
    expect(operation).toMatchObject({ state: "failed", problem: { code: "drill.clock-put-back" } });
    const { drill } = await stand.client.call("getDrill", { params: { id: cluster.id, drill: id } });
    expect(verdictOf(drill)).toBe("not-back");
    await inStep();
    expect(await members()).toMatch(/alpha member[\s\S]*bravo member/);
  }, 600_000);
});
