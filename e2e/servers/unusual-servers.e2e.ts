import { randomBytes } from "node:crypto";
import type { Page } from "@playwright/test";
import { seen } from "@/e2e/seen";
import { expect, locate, test } from "@/e2e/stand";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { joinServers } from "@/lab/stand/join-servers";
import { makeWebCluster } from "@/lab/stand/stand";

test.use({ standName: "unusual", labOptions: { servers: 2 }, viewport: { width: 1440, height: 1700 } });

const shell = (host: LabHost, script: string) =>
  host.run(["sh", "-e"], { input: script, timeoutMs: 180_000 });

/** A clone with its name on 127.0.1.1, Docker's bridge, and a private network that is a bridge with a lease. */
async function prepare(host: LabHost, locale: string, machineId: string): Promise<void> {
  await installOffered(host, ["locales"]);
  await shell(
    host,
    `localedef -i ${locale} -f UTF-8 ${locale}.UTF-8
    systemctl set-environment LANG=${locale}.UTF-8 LANGUAGE=${locale}
    echo ${machineId} >/etc/machine-id
    sed -i 's/.* ${host.name}$/127.0.1.1 ${host.name}/' /etc/hosts
    ip link add docker0 up type bridge
    ip address add 172.17.0.1/16 dev docker0
    address=$(ip -4 -brief address show eth1 | awk '{print $3}')
    ip address flush eth1
    ip link set eth1 down
    ip link set eth1 name port1
    ip link add eth1 up type bridge
    ip link set port1 master eth1 up
    ip address add $address dev eth1 valid_lft 3600 preferred_lft 3600`,
  );
}

/** The lab's kernel has no security modules, so the agent is shown their files. */
const imitatePolicies = (host: LabHost) =>
  shell(
    host,
    `mkdir -p /srv/fs/selinux /srv/fs/cgroup /srv/module/apparmor/parameters /etc/systemd/system/understudy-agent.service.d
    printf 1 >/srv/fs/selinux/enforce
    echo Y >/srv/module/apparmor/parameters/enabled
    printf '[Service]\\nBindPaths=/srv/fs:/sys/fs /sys/fs/cgroup /srv/module:/sys/module\\n' >/etc/systemd/system/understudy-agent.service.d/lab.conf
    systemd-run --unit=NetworkManager sleep infinity`,
  );

const labels = {
  en: { open: /New Cluster/, name: "Cluster name", next: "Next", done: /UDP 5405, 5406 answered/ },
  zh: { open: /新建群集/, name: "群集名称", next: "下一步", done: /UDP 5405, 5406 在/ },
};

async function open(page: Page, url: string, language: keyof typeof labels): Promise<void> {
  await page
    .context()
    .addCookies([{ name: "understudy-language", value: language, url: new URL(url).origin }]);
  await page.goto(url);
}

test("the analysis names what is unusual about servers, and a cluster works on them", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(600_000);
  const {
    lab,
    client,
    console: { url },
  } = stand;
  const [alpha, bravo] = [lab.host("alpha"), lab.host("bravo")];
  const machineId = randomBytes(16).toString("hex");
  await Promise.all([prepare(alpha, "de_DE", machineId), prepare(bravo, "zh_CN", machineId)]);
  await imitatePolicies(bravo);
  for (const [host, locale] of [
    [alpha, "de_DE"],
    [bravo, "zh_CN"],
  ] as const) {
    const { line } = await client.call("createJoinToken");
    await host.run(["env", `LC_ALL=${locale}.UTF-8`, "sh"], { input: line, timeoutMs: 120_000 });
  }
  const ids = await joinServers(client, [alpha, bravo]);
  const dialog = page.getByRole("dialog");
  const line = (state: string, text: string | RegExp) =>
    dialog.locator(`[data-step=${state}]`).filter({ hasText: text });
  const analyse = async (language: keyof typeof labels) => {
    const words = labels[language];
    await page.evaluate(() => localStorage.clear());
    await open(page, url, language);
    await page.getByRole("button", { name: words.open }).first().click();
    await dialog.getByLabel(words.name).fill("pair");
    const next = dialog.getByRole("button", { name: words.next });
    await next.click();
    for (const name of ids.keys()) await dialog.getByRole("checkbox", { name }).check();
    await next.click();
    await expect(dialog.getByText(words.done)).toHaveCount(4, { timeout: 60_000 });
    return next;
  };
  const makeCluster = () => makeWebCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] });

  await test.step("a refused system becomes no node, also through the API", async () => {
    // With Debian as its relative, the agent keeps using this host's package manager.
    await shell(bravo, "mv /etc/os-release /etc/os-release.own");
    await bravo.writeFile(
      "/etc/os-release",
      'ID=rocky\nID_LIKE=debian\nVERSION_ID="8.10"\nNAME="Rocky Linux 8.10"\n',
    );
    const next = await analyse("zh");
    await expect(line("failed", "Rocky Linux 8.10")).toContainText("dnf install python3.12");
    await seen(page, "analysis-zh");
    await expect(next).toBeDisabled();
    await expect(makeCluster()).rejects.toThrow(/bravo cannot become a node/);
    expect((await client.state()).clusters).toEqual({});
    await shell(bravo, "mv /etc/os-release.own /etc/os-release");
  });

  await test.step("warnings have their cure and do not block", async () => {
    const next = await analyse("en");
    await expect(line("succeeded", /Debian.* is tested/)).toHaveCount(2);
    await expect(line("succeeded", "System settings of alpha")).toBeVisible();
    await expect(line("succeeded", "bravo — AppArmor is on")).toBeVisible();
    await expect(line("warning", "bravo — SELinux is enforcing")).toContainText("restorecon");
    await expect(line("warning", "NetworkManager is running")).toContainText("Drain the node");
    await expect(line("warning", "its own machine id")).toContainText("systemd-machine-id-setup");
    await expect(line("warning", "resolves its own name to 127.0.1.1")).toHaveCount(2);
    await expect(line("warning", /leased by DHCP: [\d.]+ \(eth1\)/)).toHaveCount(2);
    await expect(line("succeeded", "Two separate networks")).toContainText("2 networks");
    await expect(line("succeeded", "left out")).toContainText("172.17.0.0/16");
    await seen(page, "analysis-en");
    await next.click();
    await expect(dialog.getByText(/10\.78\.\d+\.0\/24/)).toBeVisible();
    await expect(dialog.getByText(/172\.17\./)).toBeHidden();
  });

  await test.step("the server's page shows its settings", async () => {
    for (const [language, mode] of [
      ["zh", "强制模式"],
      ["en", "Enforcing"],
    ] as const) {
      await open(page, `${url}/servers/${ids.get("bravo")}`, language);
      await expect(page.getByText(mode).first()).toBeVisible();
      await seen(page, `server-${language}`);
    }
  });

  await test.step("a group runs on both, and Validate keeps warning", async () => {
    const { id: clusterId, address } = await makeCluster();
    for (const [host, january] of [
      [alpha, "Januar"],
      [bravo, "一月"],
    ] as const) {
      const asPacemaker = "env -i $(grep -z ^LANG= /proc/$(pidof pacemaker-execd)/environ | tr -d '\\0')";
      expect((await shell(host, `${asPacemaker} date -d 2026-01-15 +%B`)).trim()).toBe(january);
    }
    const [owner] = await locate(stand, "alpha", "Web");
    const node = owner === "alpha" ? "bravo" : "alpha";
    await client.operate({ type: "group.move", clusterId, group: "Web", node });
    expect(await locate(stand, "alpha", "Web")).toEqual([node]);
    expect(await (await fetch(`http://${address}/`)).text()).toContain(node);
    const { steps } = await client.operate({ type: "cluster.validate", clusterId });
    expect(steps.filter(({ state }) => state === "failed")).toEqual([]);
    expect(steps.map(({ finding }) => finding?.code)).toEqual(
      expect.arrayContaining(["check.dhcp.found", "check.clones.found", "check.selinux.found"]),
    );
  });
});
