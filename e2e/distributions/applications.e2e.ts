import { journey, SLOW } from "@/e2e/distributions/journey";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { operateWithPorts } from "@/features/firewalls/testing/open-ports";
import { farmIs, tcpFarm } from "@/features/load-balancing/testing/farm-lab";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { fetchPage, servedBy } from "@/lab/stand/web-page";

test.use({ standName: "el-applications", labOptions: { suite: "el", servers: 3 } });

test("the wizards install applications with EL's layouts and open their ports", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_200_000);
  const { lab, client } = stand;
  const { dialog, button } = journey(page, stand);
  const [alpha, bravo, charlie] = [lab.host("alpha"), lab.host("bravo"), lab.host("charlie")];
  const onNodes = (...command: string[]) => Promise.all([alpha, bravo].map((host) => host.run(command)));
  const rules = async () =>
    [
      ...(await onNodes("firewall-cmd", "--list-rich-rules")),
      ...(await onNodes("firewall-cmd", "--permanent", "--list-rich-rules")),
    ].join("");
  const at = (offset: number) => groupAddress(lab, 50 + offset);
  const [web, cache, postgresql, mariadb, farm] = [at(0), at(1), at(2), at(3), at(4)];

  await onNodes("firewall-cmd", "--add-service=high-availability");
  const { id: clusterId } = await makeCluster(stand, { name: "shop", hosts: ["alpha", "bravo"] });
  const url = `${stand.console.url}/clusters/${clusterId}`;
  const state = async () => (await client.state()).clusters[clusterId];
  const warnings = async () => (await state())?.attention.map(({ phrase }) => phrase.fallback).join("\n");
  const next = () => button("Next").click(SLOW);

  async function choose(template: string): Promise<void> {
    await page.goto(url);
    await chooseCommand(page, "File", /New Application/);
    await dialog
      .getByRole("radio", { name: new RegExp(`^${template}`) })
      .first()
      .check();
  }
  async function install(name: string, address: string): Promise<void> {
    await dialog.getByLabel("Application name").fill(name);
    await next();
    await dialog.getByLabel("Address for its clients").fill(address);
    await next();
    await dialog.getByLabel("Where is its data").selectOption("nowhere");
    const action = button("Install packages on alpha, bravo");
    await action.scrollIntoViewIfNeeded(SLOW);
    await expect(button("Next")).toBeDisabled();
    await seen(page, `missing-${name}`);
    await action.click();
  }
  async function openPorts(name: string): Promise<void> {
    await button("Open ports").scrollIntoViewIfNeeded(SLOW);
    await seen(page, `ports-${name}`);
    await button("Open ports").click();
    await expect(dialog.locator("[data-port=closed]")).toHaveCount(0, SLOW);
  }
  async function create(name: string): Promise<void> {
    await dialog.getByLabel("alpha", { exact: true }).check();
    await openPorts(name);
    await button("Create").click();
    await operationSucceeds(dialog, SLOW.timeout);
  }

  await test.step("a runtime rule is a warning until it is saved", async () => {
    await expect.poll(warnings, SLOW).toContain("firewalld open UDP 5405, UDP 5406 on alpha, bravo");
    await page.goto(`${url}/firewall`);
    await expect(page.getByText("until a restart")).toHaveCount(4, SLOW);
    await seen(page, "unsaved");
    await onNodes("firewall-cmd", "--permanent", "--add-service=high-availability");
    await expect.poll(warnings, SLOW).not.toContain("firewalld");
  });

  await test.step("a missing resource agent and a package that no source offers are refused", async () => {
    await choose("Any program");
    await dialog.getByLabel("Application name").fill("Till");
    await expect(dialog.getByText(/leaves out the resource agent/)).toBeVisible();
    await expect(button("Next")).toBeDisabled();
    await seen(page, "refused");
    await choose("Valkey");
    await install("Valkey", cache);
    await dialog
      .getByText(/sources do not offer valkey/)
      .first()
      .scrollIntoViewIfNeeded(SLOW);
    await seen(page, "not-offered");
  });

  await test.step("Apache is installed and serves a client", async () => {
    await choose("Apache");
    await install("Web", web);
    await next();
    await create("Web");
    await servedBy(web, "alpha");
    // The process watch expects this file.
    await onNodes("pgrep", "--pidfile=/run/httpd-Web-Server.pid", "httpd");
    await bravo.run(["systemctl", "enable", "httpd"]);
    await expect.poll(warnings, SLOW).toContain("httpd of Web-Servers starts at boot on bravo");
    await bravo.run(["systemctl", "disable", "httpd"]);
  });

  await test.step("a further port is opened, and closed when it leaves the list", async () => {
    const lastStarts = async () =>
      (await alpha.run(["cibadmin", "--query"])).match(/"Web-\w+_start_0".*? call-id="\d+"/g);
    const before = await lastStarts();
    expect(before).toHaveLength(4);
    const field = dialog.getByLabel("Ports for clients");
    const open = async () => {
      await page.goto(`${url}/firewall`);
      await page.getByRole("main").getByRole("button", { name: "Application Ports…" }).click();
    };
    await open();
    await field.fill("80, 70000");
    await expect(dialog.getByText(/Enter 1 to 32 ports/)).toBeVisible();
    await expect(button("Apply")).toBeDisabled();
    await field.fill("80, 443");
    await openPorts("further");
    await button("Apply").click();
    await operationSucceeds(dialog, SLOW.timeout);
    expect((await rules()).match(/port="443"/g)).toHaveLength(4);
    const isPlanned = async () =>
      Object.values((await client.state()).servers).some(({ report }) =>
        report?.firewall?.opened.some(({ plannedAt }) => plannedAt),
      );
    await expect.poll(isPlanned, SLOW).toBe(false);
    await open();
    await expect(field).toHaveValue("TCP 80, TCP 443");
    await field.fill("80");
    await button("Apply").click();
    await expect.poll(rules, SLOW).not.toContain('port="443"');
    expect(await lastStarts()).toEqual(before);
    await servedBy(web, "alpha");
  });

  await test.step("Redis, PostgreSQL and MariaDB start once the wizard's advice is followed", async () => {
    await choose("Redis");
    await install("Cache", cache);
    await next();
    await onNodes("sed", "-i", "$a bind 0.0.0.0\\nrequirepass lab", "/etc/redis/redis.conf");
    await create("Cache");

    await choose("PostgreSQL");
    await dialog.getByRole("radio", { name: "Keep it on a cluster disk" }).check();
    await install("Orders", postgresql);
    await next();
    await onNodes("postgresql-setup", "--initdb");
    await onNodes("sed", "-i", "$a listen_addresses = '*'", "/var/lib/pgsql/data/postgresql.conf");
    await create("Orders");

    await choose("MariaDB");
    await dialog.getByRole("radio", { name: "Keep it on a cluster disk" }).check();
    await install("Stock", mariadb);
    await next();
    for (const action of ["start", "stop"]) await onNodes("systemctl", action, "mariadb");
    await create("Stock");
    expect(await bravo.run(["redis-cli", "-h", cache, "ping"])).toContain("NOAUTH");
    expect(await bravo.run(["pg_isready", "--host", postgresql])).toContain("accepting connections");
    await alpha.run(["mysql", "--execute=CREATE USER shop"]);
    expect(await bravo.run(["mysqladmin", `--host=${mariadb}`, "--user=shop", "ping"])).toContain("is alive");
  });

  await test.step("a web farm serves a client", async () => {
    await choose("Web farm");
    await next();
    await dialog.getByLabel("Address for clients").fill(farm);
    await next();
    for (const label of ["First port", "Last port"]) await dialog.getByLabel(label).fill("8000");
    await dialog.getByRole("combobox", { name: "Affinity" }).selectOption("none");
    await dialog.getByLabel("The service listens on another port").check();
    await dialog.getByLabel("Port of the service").fill("80");
    for (const _ of ["check", "mechanism"]) await next();
    await dialog.getByText("Servers of the web farm").waitFor(SLOW);
    await openPorts("farm");
    await button("Create").click();
    await operationSucceeds(dialog, SLOW.timeout);
    for (const { name } of [alpha, bravo])
      await expect.poll(() => fetchPage(`${farm}:8000`), SLOW).toBe(`served by ${name}`);
  });

  await test.step("a farm with HAProxy serves from both nodes", async () => {
    for (const host of [alpha, bravo]) await host.writeFile("/var/www/html/health", "正常");
    const settings = tcpFarm(["alpha", "bravo"], 8080);
    await operateWithPorts(client, {
      type: "farm.create",
      clusterId,
      name: "Proxy",
      address: at(5),
      mechanism: "haproxy",
      settings,
    });
    await farmIs({ stand, clusterId }, "Proxy", "serving");
    for (const { name } of [alpha, bravo]) await servedBy(`${at(5)}:8080`, name);
  });

  await test.step("the nodes ask each other for the time, and return to their own settings", async () => {
    const command = () => alpha.run(["ps", "-C", "chronyd", "-o", "args="]);
    await changeDefinition(client, clusterId, [{ type: "set-time", time: { sources: [] } }]);
    await client.operate({ type: "firewall.open", clusterId });
    expect(await command()).toContain("-f /etc/chrony-understudy.conf -x");
    await expect.poll(() => alpha.run(["chronyc", "ntpdata"]), SLOW).toMatch(/Total RX +: [1-9]/);
    await changeDefinition(client, clusterId, [{ type: "set-time", time: null }]);
    expect(await command()).toContain("-f /etc/chrony.conf");
  });

  await test.step("all fail over, and Replace Server opens their ports on the new server", async () => {
    await joinServers(client, [charlie]);
    // Fencing restarts it, and only a node without an agent can get another server.
    await alpha.run(["systemctl", "disable", "understudy-agent"]);
    await alpha.crash();
    await servedBy(web, "bravo");
    for (const group of ["Cache", "Orders", "Stock"])
      await expect
        .poll(async () => (await state())?.groups[group], SLOW)
        .toMatchObject({ state: "online", owner: "bravo" });
    await expect.poll(async () => (await state())?.nodes.alpha?.agent, SLOW).toBe("silent");
    await page.goto(`${url}/nodes/alpha`);
    await chooseCommand(page, "Action", /Replace Server/);
    await dialog.getByRole("combobox").selectOption({ index: 1 });
    await openPorts("replace");
    const opened = await charlie.run(["firewall-cmd", "--list-rich-rules"]);
    for (const port of [5405, 5406, 80, 6379]) expect(opened).toContain(`port="${port}"`);
  });

  await test.step("destroying the cluster closes more rules than one batch has", async () => {
    const serverId = (await state())?.nodes.bravo?.serverId ?? "";
    const rule = { serverId, protocol: "tcp", port: 80, lastPort: 80, to: web } as const;
    const openings = Array.from({ length: 20 }, (_, i) => ({ ...rule, from: `203.0.113.${i}/32` }));
    await client.operate({ type: "firewall.prepare", clusterId, openings }, { seconds: 240 });
    await client.operate(
      { type: "cluster.destroy", clusterId, confirmName: "shop", reason: "test" },
      { seconds: 240 },
    );
    for (const which of [[], ["--permanent"]])
      expect((await bravo.run(["firewall-cmd", ...which, "--list-rich-rules"])).trim()).toBe("");
  });
});
