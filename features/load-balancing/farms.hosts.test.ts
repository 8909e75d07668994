import { describe, expect, it, onTestFinished } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import {
  answeredBy,
  brokenConnections,
  closedByServer,
  datagramAnswers,
  lostOf,
  sample,
  serversOf,
  underLoad,
  waitingClients,
} from "@/features/load-balancing/testing/clients";
import {
  cutPower,
  ECHO_PORT,
  farmIs,
  slow,
  startEcho,
  startWebServers,
  THREE,
  tcpFarm,
} from "@/features/load-balancing/testing/farm-lab";
import {
  beginWizard,
  changeFarm,
  commandServer,
  deleteFarm,
  next,
  revisionOf,
  rowOf,
} from "@/features/load-balancing/testing/farm-scene";
import { cableOf } from "@/lab/layout";
import { command } from "@/lab/run-command";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { SwitchControl } from "@/lab/switch-control";

const FOUR = [...THREE, "delta"];
const CERTIFICATE = "/etc/ssl/shop.pem";
const HEALTHY = "all is well, 正常\n";

let scene: DiskScene;
setDiskScene(
  "farms",
  { kernel: "machine", servers: 4, packages: Object.fromEntries(FOUR.map((name) => [name, ["haproxy"]])) },
  (ready) => {
    scene = ready;
  },
  async (stand) => {
    await startWebServers(stand.lab.hosts, ["haproxy"]);
    return (await makeCluster(stand, { name: "web", hosts: THREE })).id;
  },
);

const lab = () => scene.stand.lab;
const on = (name: string) => lab().host(name);
const without = (node: string) => THREE.filter((each) => each !== node);

// Begins with three nodes and delta as a client, and ends with four nodes.
describe("a farm with shares", { timeout: 600_000 }, () => {
  const web = () => ({ host: groupAddress(lab(), 1), port: 80 });
  const setPage = (text: string, nodes = ["bravo"]) =>
    Promise.all(nodes.map((node) => on(node).writeFile("/var/www/html/health", text)));
  const recovered = () => answeredBy(web(), THREE).then(() => farmIs(scene, "Shop", "serving"));

  const groupIs = (state: string) =>
    scene.stand.client.waitForState(
      `Shop is ${state}`,
      60,
      ({ clusters }) => clusters[scene.clusterId]?.groups.Shop?.state === state,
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

  it("a taken or foreign address, a missing service and a port in use are named before anything is made", async () => {
    const { stand, clusterId } = scene;
    const revision = await revisionOf(scene);
    const good = {
      type: "farm.create",
      clusterId,
      name: "Shop",
      address: web().host,
      mechanism: "shares",
      settings: tcpFarm(THREE),
    } as const;
    const refuses = (change: object, text: RegExp) =>
      expect(stand.client.operate({ ...good, ...change })).rejects.toThrow(text);
    await refuses({ address: on("delta").addresses.public }, /is in use by 02:/);
    await refuses({ address: "192.0.2.9" }, /not a host address in a client network/);
    await refuses({ mechanism: "haproxy" }, /nginx on alpha uses port 80/);
    await refuses(
      { settings: { ...good.settings, check: { kind: "tcp", port: 81 } } },
      /Nothing listens on port 81 of alpha/,
    );
    expect(await revisionOf(scene)).toBe(revision);
  });

  it("the wizard names a switch port that does not flood, and creates the farm once it does", async () => {
    const { dialog, shows, commit } = scene.screen;
    const flood = (state: string) =>
      command(["bridge", "link", "set", "dev", cableOf(lab().index, "public", "bravo"), "flood", state]);
    await beginWizard(scene, "Shop", web().host);
    await dialog.getByRole("button", { name: "Add Port Rule" }).click();
    await dialog.getByLabel("First port").last().fill("80");
    await shows(/an earlier rule has some of these ports/, "farm-rules");
    await dialog.getByLabel("First port").last().fill(`${ECHO_PORT}`);
    await dialog.getByLabel("Protocol").last().selectOption("udp");
    await next(scene);
    await dialog.getByLabel("Checked path").fill("/health");
    await dialog.getByLabel("Expected text").fill("正常");
    await flood("off");
    await next(scene);
    await shows(/bravo did not receive the test packets of alpha, charlie/, "farm-no-flooding").finally(() =>
      flood("on"),
    );
    expect(await dialog.getByRole("button", { name: "Create" }).isDisabled()).toBe(true);
    await dialog.getByRole("button", { name: "Test Again" }).click();
    await shows("The test packets reached every server", "farm-recommended");
    await commit("Create");
    await answeredBy(web(), THREE);
  });

  it("in a partition with clients on both sides, no share has two owners, even without fencing", async () => {
    const power = new SwitchControl(lab());
    const curl = ["curl", "--silent", "--parallel", "--parallel-immediate", "--max-time", "3"];
    const fromDelta = async () => (await on("delta").exec([...curl, `http://${web().host}/?[1-30]`])).stdout;
    await Promise.all(THREE.map((node) => startEcho(on(node), web().host)));
    expect(await fromDelta()).toContain("served by charlie");
    await power.behave({ refuses: true });
    // This machine reaches both sides; delta reaches only charlie.
    const answers = await datagramAnswers({ ...web(), port: ECHO_PORT }, async () => {
      await lab().partition(["charlie", "delta"]);
      await answeredBy(web(), without("charlie"));
      expect(await fromDelta()).toBe("");
      expect(await on("charlie").running()).toBe(true);
      await lab().heal();
      await power.behave({});
      await recovered();
    });
    expect(new Set(answers.flat())).toEqual(new Set(THREE));
    expect(answers.filter((servers) => servers.length > 1)).toEqual([]);
  });

  it("the others take over when a server crashes", async () => {
    await recovered();
    await expectTakeover("alpha", () => cutPower(lab(), "alpha"));
    await recovered();
  });

  it("the clients of a crashed server get a reset, and no others", async () => {
    // The servers that will take over still know the clients' ports from closed connections.
    await setPage("broken");
    await answeredBy(web(), without("bravo"));
    const ports = await Promise.all(Array.from({ length: 60 }, () => closedByServer(web())));
    await setPage(HEALTHY);
    await recovered();
    const { states, close } = await waitingClients(web(), ports);
    onTestFinished(close);
    const count = (state: string) => states.filter((each) => each === state).length;
    const sockets = ["ss", "-Htn", "state", "established", "src", web().host, "dst", lab().gateway];
    const openOn = async (node: string) => (await on(node).run(sockets)).split("\n").filter(Boolean).length;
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
    const bravo = on("bravo");
    await expectTakeover("bravo", () => bravo.unplug("public")).finally(() => bravo.plug("public"));
    await recovered();
    await expectTakeover("bravo", () => setPage("broken"));
    await scene.screen.shows("The checked page on bravo lacks the expected text", "farm-out");
    await groupIs("partially-online");
    await setPage("broken", without("bravo"));
    await groupIs("failed");
    await scene.screen.shows("The checked page on charlie lacks the expected text", "farm-down");
    await setPage(HEALTHY, without("bravo"));
    await setPage("an older version, 正常");
    await scene.screen.shows("alpha, charlie ≠ bravo", "farm-pages-differ");
    await setPage(HEALTHY);
    await recovered();
  });

  it("a server gives up its shares while its ping target does not answer", async () => {
    const { stand, clusterId } = scene;
    const bravo = on("bravo");
    const setTargets = (targets: string[]) =>
      changeDefinition(stand.client, clusterId, [
        { type: "set-network-path", network: "public", targets, patienceSeconds: 2 },
        { type: "set-network-watch", group: "Shop", networks: targets.length > 0 ? ["public"] : [] },
      ]);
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
    const { stand, clusterId } = scene;
    const bravo = on("bravo");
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
    const { console: server } = scene.stand;
    const alpha = on("alpha");
    const agents = (verb: string) =>
      Promise.all(THREE.map((node) => on(node).run(["systemctl", verb, "understudy-agent"], slow)));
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

  it("draining a server and adding a fourth from the screen lose no request and break no connection", async () => {
    const { screen, stand } = scene;
    await joinServers(stand.client, [on("delta")]);
    const outcomes = await underLoad(web(), async () => {
      const broken = await brokenConnections(web(), async (servers) => {
        await commandServer(scene, "Drain", "bravo");
        await answeredBy(web(), without("bravo"));
        await screen.shows(
          `Draining, ${servers.filter((each) => each === "bravo").length} left`,
          "farm-draining",
        );
        await screen.press("Add Server…");
        await screen.dialog.getByRole("button", { name: /Add Node/ }).click();
        await screen.dialog.getByRole("radio", { name: "delta" }).check();
        await next(scene);
        await next(scene);
        await screen.dialog
          .getByLabel(/power-switch/)
          .first()
          .fill("delta");
        await screen.commit("Add");
        await screen.press("Add Server…");
        await screen.commit("Add");
        await answeredBy(web(), ["alpha", "charlie", "delta"]);
      });
      expect(broken).toBe(0);
      await rowOf(scene, "bravo").getByText("Drained").waitFor();
      await commandServer(scene, "Resume", "bravo");
      await screen.shows("is the same on alpha, bravo, charlie, delta", "farm-four");
      await commandServer(scene, "Remove", "delta");
      await answeredBy(web(), THREE);
    });
    console.log(`${lostOf(outcomes).length} of ${outcomes.length} lost`);
    expect(lostOf(outcomes)).toEqual([]);
  });

  it("weights, a single server and affinity decide who answers", async () => {
    const { screen } = scene;
    const setRule = (rule: object) =>
      changeFarm(scene, "Shop", {
        ...tcpFarm(THREE),
        rules: [{ protocol: "both", from: 70, to: 90, ...rule }],
      });
    await screen.press("Change Settings…");
    await screen.dialog.getByLabel("Weight of charlie").first().fill("100");
    await screen.dialog.getByLabel("Distribution").first().selectOption("single");
    await screen.commit("Apply");
    await answeredBy(web(), ["charlie"]);
    await setRule({ weights: { alpha: 100, bravo: 10, charlie: 10 } });
    await answeredBy(web(), THREE);
    expect((await sample(web(), 200)).filter(({ server }) => server === "alpha").length).toBeGreaterThan(130);
    for (const affinity of ["single", "network"]) {
      await setRule({ affinity });
      await until("one server answers this client", 30, async () =>
        THREE.includes(`${serversOf(await sample(web()))}`),
      );
    }
  });

  it("the last server cannot be drained, and a deleted farm leaves no traces", async () => {
    const { stand, clusterId } = scene;
    const drain = (node: string) =>
      stand.client.operate({ type: "farm.drain", clusterId, resource: "Shop-Balancer", node });
    for (const node of without("charlie")) await farmIs(scene, "Shop", "serving").then(() => drain(node));
    await expect(drain("charlie")).rejects.toThrow(/no working server left/);
    expect(await deleteFarm(scene, web().host)).toEqual([]);
  });
});

describe("a farm with HAProxy", { timeout: 600_000 }, () => {
  const web = () => ({ host: groupAddress(lab(), 2), port: 8080 });
  const roles = async () => {
    await answeredBy(web(), THREE);
    const holder = (await farmIs(scene, "Site", "serving")).holder ?? "";
    return { holder, other: without(holder)[0] ?? "" };
  };
  /** The servers that answer twelve requests of one curl. */
  const curl = async (url: string, ...options: string[]) => {
    const program = ["curl", "--silent", "--insecure", "--globoff", "--max-time", "2"];
    const { stdout } = await on("delta").exec([...program, ...options, ...Array(12).fill(url)]);
    return [...new Set(stdout.match(/(?<=served by )\w+/g))].sort();
  };

  it("the wizard recommends HAProxy for a rule that changes the port", async () => {
    const { dialog, shows, commit } = scene.screen;
    await beginWizard(scene, "Site", web().host);
    await dialog.getByRole("button", { name: "Back" }).click();
    await dialog.getByRole("checkbox", { name: "delta" }).uncheck();
    await next(scene);
    await dialog.getByLabel("First port").fill("8080");
    await dialog.getByLabel("The service listens on another port").check();
    await dialog.getByLabel("Port of the service").fill("80");
    await next(scene);
    await dialog.getByLabel("Checked path").fill("/health");
    await dialog.getByLabel("Expected text").fill("is well, 正常");
    await next(scene);
    await shows("Shares are not possible here", "farm-haproxy-recommended");
    await commit("Create");
    expect(await on("alpha").run(["cibadmin", "--query", "--scope", "constraints"])).toContain(
      "understudy-failed-",
    );
    await answeredBy(web(), THREE);
  });

  it("at most one request in a hundred is lost when a server without the address crashes", async () => {
    const { other } = await roles();
    const outcomes = await underLoad(
      web(),
      () => cutPower(lab(), other).then(() => answeredBy(web(), without(other))),
      500,
    );
    console.log(`${lostOf(outcomes).length} of ${outcomes.length} lost`);
    expect(lostOf(outcomes).length).toBeLessThanOrEqual(outcomes.length / 100);
  });

  it("the address fails over when its holder crashes or loses its cable", async () => {
    const { holder: crashed } = await roles();
    await cutPower(lab(), crashed);
    const { holder } = await roles();
    expect(holder).not.toBe(crashed);
    await on(holder).unplug("public");
    await answeredBy(web(), without(holder)).finally(() => on(holder).plug("public"));
  });

  it("draining and adding a server lose no request and break no connection", async () => {
    const { other } = await roles();
    const { screen } = scene;
    const outcomes = await underLoad(web(), async () => {
      const broken = await brokenConnections(web(), async (servers) => {
        await commandServer(scene, "Drain", other);
        await screen.shows(
          `Draining, ${servers.filter((each) => each === other).length} left`,
          "farm-haproxy-draining",
        );
        await screen.press("Add Server…");
        await screen.commit("Add");
        await answeredBy(web(), [...without(other), "delta"]);
        await commandServer(scene, "Resume", other);
        await answeredBy(web(), FOUR);
      });
      expect(broken).toBe(0);
    });
    console.log(`${lostOf(outcomes).length} of ${outcomes.length} lost`);
    expect(lostOf(outcomes)).toEqual([]);
  });

  it("it ends TLS, routes by host and path, and keeps a browser with its server", async () => {
    const { host } = web();
    const at = (port: number) => ({ from: port, to: port, serverPort: 80 });
    const routes = [
      { host: "blog.example.net", servers: ["bravo"] },
      { path: "/index", servers: ["charlie"] },
    ];
    const change = () =>
      changeFarm(scene, "Site", {
        ...tcpFarm(FOUR),
        rules: [
          { ...at(443), protocol: "https", certificate: CERTIFICATE, affinity: "cookie", routes },
          { ...at(8080), protocol: "http", mode: "single", weights: { delta: 90 } },
          { ...at(8081), to: 8085, protocol: "http", affinity: "network" },
        ],
      });
    await expect(change()).rejects.toThrow(/shop.pem on alpha is missing/);
    const pem = await on("alpha").run(
      "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout -".split(" "),
    );
    await Promise.all(lab().hosts.map((each) => each.writeFile(CERTIFICATE, pem, 0o600)));
    const bravo = on("bravo");
    const expired = `openssl x509 -in ${CERTIFICATE} -key ${CERTIFICATE} -days -1; openssl pkey -in ${CERTIFICATE}`;
    await bravo.writeFile(CERTIFICATE, await bravo.run(["sh", "-ec", expired]), 0o600);
    expect(JSON.stringify(await change())).toMatch(/shop.pem on bravo expired on \d{4}-/);
    await answeredBy(web(), ["delta"]);
    expect(await curl(`https://${host}/`)).toEqual(FOUR);
    expect(await curl(`https://${host}/`, "--cookie", "")).toHaveLength(1);
    expect(await curl(`https://${host}/`, "--header", "Host: Blog.example.net")).toEqual(["bravo"]);
    expect(await curl(`https://${host}/index.html`)).toEqual(["charlie"]);
    expect(await curl(`http://${host}:8083/`)).toHaveLength(1);
    expect(await deleteFarm(scene, host)).toEqual([]);
  });

  it("it serves an IPv6 address, also with a server in another subnet, where shares are refused", async () => {
    const { stand, clusterId } = scene;
    const interfaces = ["alpha", "bravo", "delta"].map((node, i) => ({
      node,
      adapter: "eth0",
      address: `fd00:77::${i + 1}`,
    }));
    for (const { node, address } of interfaces)
      await on(node).run(["ip", "address", "add", `${address}/64`, "dev", "eth0", "nodad"]);
    await stand.client.waitForState("the new addresses", 60, ({ servers }) =>
      interfaces.every(({ address }) => JSON.stringify(servers).includes(address)),
    );
    await changeDefinition(stand.client, clusterId, [
      {
        type: "add-network",
        name: "six",
        description: "",
        enabled: true,
        role: "public",
        subnet: "fd00:77::/64",
        interfaces,
      },
    ]);
    const body = { address: "fd00:77::80", settings: tcpFarm(THREE, 8080) };
    const { against, recommended } = await stand.client.call("checkFarm", {
      params: { id: clusterId },
      body,
    });
    expect(against.shares.map(({ fallback }) => fallback).join()).toMatch(
      /charlie \(.*\) is not in fd00:77:/,
    );
    expect(recommended).toBe("haproxy");
    await stand.client.operate(
      { type: "farm.create", clusterId, name: "Six", mechanism: "haproxy", ...body },
      { seconds: 240 },
    );
    await until(
      "answers over IPv6",
      60,
      async () =>
        `${await curl("http://[fd00:77::80]:8080/", "--header", "Connection: close")}` === `${THREE}`,
    );
  });
});
