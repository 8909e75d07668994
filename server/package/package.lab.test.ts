import { chromium } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import config from "@/e2e/playwright.config";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import type { ConsoleClient } from "@/lab/stand/console-client";
import {
  buildPackage,
  firstPasswordIn,
  hasProgram,
  installPackage,
  reachConsole,
  SERVICE_DATA,
  SERVICE_HOME,
} from "@/lab/stand/installed-console";
import { makeWebCluster, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";

const BACKUP = `${SERVICE_HOME}/backup`;
const nodes = ["bravo", "charlie"];

/** `npm run package` on a fresh server with systemd. LAB_SUITE selects Debian 12 or 13. */
describe.runIf(await hasProgram("micromamba"))("the console's Debian package", { timeout: 400_000 }, () => {
  let lab: Lab;
  let file: string;
  let console: LabHost;
  let address: string;
  let client: ConsoleClient;
  let password: string;
  let cluster: WebCluster;
  beforeAll(async () => {
    file = await buildPackage();
    lab = await openLab({ name: `package-${process.pid}`, servers: 3, clusterPackages: nodes });
    console = lab.host("alpha");
    address = console.addresses.public;
  });
  afterAll(() => lab?.down());

  const agentsReconnect = () =>
    client.waitForState(
      "both agents and the group Web",
      120,
      ({ servers, clusters }) =>
        Object.values(servers).every(({ connection }) => connection === "connected") &&
        clusters[cluster.id]?.groups.Web?.state === "online",
    );

  it("installs a service with which two servers become a cluster", async () => {
    await installPackage(lab, console, file);
    client = await reachConsole(address);
    password = firstPasswordIn(await console.run(["cat", `${SERVICE_DATA}/first-sign-in.txt`]));
    expect(await console.run(["journalctl", "--unit=understudy"])).not.toContain(password);
    await client.signIn("admin", password);
    cluster = await makeWebCluster({ lab, client }, { name: "webpair", hosts: nodes });
    expect(await console.run(["curl", "--silent", `http://${cluster.address}/`])).toContain("served by");
  });

  it("shows the cluster in a browser on another machine", async () => {
    const browser = await chromium.launch(config.use?.launchOptions);
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: "en-GB" });
    await page.goto(client.url);
    await page.getByLabel("User name").fill("admin");
    await page.getByLabel("Password").fill(password);
    await page.getByRole("button", { name: "Sign in", exact: true }).click();
    await page.getByRole("main").getByText("webpair").first().waitFor();
    await page.goto(`${client.url}/clusters/${cluster.id}`);
    await page.getByRole("main").getByText("charlie").first().waitFor();
  });

  it("verifies the audit and prints a password link by its command line", async () => {
    const slow = { timeoutMs: 60_000 };
    expect(await console.run(["understudy", "reset-password", "admin"], slow)).toContain("\n/invitation#");
    expect(await console.run(["understudy", "audit", "verify"], slow)).toMatch(/^whole: /);
  });

  it("is backed up by its command line, as the service's user", async () => {
    expect(await console.run(["understudy", "backup", BACKUP], { timeoutMs: 60_000 })).toContain(
      "Backup written",
    );
    expect((await console.run(["stat", "--format=%U %a", BACKUP])).trim()).toBe("understudy 600");
  });

  it("gives its command line the same settings as systemd gives the service", async () => {
    const settings = "/etc/understudy/console.env";
    const before = await console.run(["cat", settings]);
    onTestFinished(() => console.writeFile(settings, before, 0o600));
    const bySystemd = [
      "systemd-run",
      "--quiet",
      "--wait",
      `--property=EnvironmentFile=${settings}`,
      "--property=StandardOutput=truncate:/run/value",
    ];
    for (const value of ["a?b=1&c=2", '"pa$word"', "one, two", "it's #1", String.raw`'a\b' "c\"" d\ e`]) {
      await console.writeFile(
        settings,
        `${before}UNDERSTUDY_PORT=${value}\n`.replaceAll("\n", "\r\n"),
        0o600,
      );
      await console.run([...bySystemd, "printenv", "UNDERSTUDY_PORT"]);
      const given = (await console.run(["cat", "/run/value"])).trim();
      const { stderr } = await console.exec(["understudy", "backup", `${BACKUP}-2`], { timeoutMs: 60_000 });
      expect(stderr).toContain(`UNDERSTUDY_PORT=${given} is not valid`);
    }
  });

  it("runs without rights on the machine", async () => {
    const pid = (
      await console.run(["systemctl", "show", "--property=MainPID", "--value", "understudy"])
    ).trim();
    const status = await console.run(["cat", `/proc/${pid}/status`]);
    expect(status).toMatch(/^Uid:\t([1-9]\d*)\t\1\t\1\t\1$/m);
    expect(status).toMatch(/^NoNewPrivs:\t1$/m);
    // CAP_NET_BIND_SERVICE alone.
    expect(status).toMatch(/^CapBnd:\t0{13}400$/m);
  });

  it("says in the journal what is wrong with a setting, and does not start again and again", async () => {
    await console.run([
      "sed",
      "-i",
      "s/^UNDERSTUDY_PORT=.*/UNDERSTUDY_PORT=https/",
      "/etc/understudy/console.env",
    ]);
    await console.exec(["systemctl", "restart", "understudy"]);
    await until("the failed unit", 30, async () =>
      (await console.exec(["systemctl", "is-failed", "understudy"])).stdout.includes("failed"),
    );
    expect(await console.run(["journalctl", "--unit=understudy"])).toContain(
      "UNDERSTUDY_PORT=https is not valid. It takes a number from 0 to 65535.",
    );
    await console.run([
      "sed",
      "-i",
      "s/^UNDERSTUDY_PORT=.*/UNDERSTUDY_PORT=3000/",
      "/etc/understudy/console.env",
    ]);
    await console.run(["systemctl", "restart", "understudy"]);
    await reachConsole(address);
  });

  it("runs again after a package was installed over it", async () => {
    await installPackage(lab, console, file);
    await agentsReconnect();
  });

  it("is restored on another host, where agents reconnect and the audit verifies", async () => {
    const backup = await console.run(["base64", BACKUP]);
    const { entries } = await client.call("verifyAudit");
    await console.crash();
    console = await lab.addHost({ clusterPackages: false });
    await installPackage(lab, console, file);
    await reachConsole(console.addresses.public);
    await console.run(["sh", "-c", "base64 --decode >/root/backup"], { input: backup });

    await console.run(["systemctl", "stop", "understudy"]);
    await console.run(["install", "--owner=understudy", "--mode=600", "/root/backup", BACKUP]);
    await console.run(["understudy", "restore", BACKUP, "--replace"], { timeoutMs: 120_000 });
    await console.run(["ip", "address", "add", `${address}/24`, "dev", "eth0"]);
    await console.run(["systemctl", "start", "understudy"]);

    await agentsReconnect();
    expect(await client.call("verifyAudit")).toMatchObject({ entries, breach: null });
    // It needs the password of the fence device, which only the restored key can decrypt.
    await client.operate({
      type: "group.create",
      clusterId: cluster.id,
      group: { name: "Later", resources: [{ name: "Job", type: "ocf:pacemaker:Dummy" }] },
    });
    const cib = await lab.host("bravo").run(["cibadmin", "--query", "--scope", "resources"]);
    expect(cib).toContain('id="Job"');
    expect(cib).toContain(lab.powerSwitch.password);
  });

  it("keeps its data and a Postgres that reads it when it is removed, and nothing when it is purged", async () => {
    const kept = `${SERVICE_DATA}/postgres/programs-${POSTGRES_MAJOR}/bin/postgres`;
    await until("the copy of Postgres", 60, () => console.run(["ls", kept]));
    await console.run(["apt-get", "remove", "--yes", "understudy"], { timeoutMs: 60_000 });
    expect(await console.run([kept, "--version"])).toContain(` ${POSTGRES_MAJOR}.`);
    await installPackage(lab, console, file);
    await agentsReconnect();
    await console.run(["apt-get", "purge", "--yes", "understudy"], { timeoutMs: 60_000 });
    for (const path of ["/var/lib/understudy", "/etc/understudy", "/usr/lib/understudy"])
      expect([path, (await console.exec(["test", "-e", path])).code]).toEqual([path, 1]);
  });
});
