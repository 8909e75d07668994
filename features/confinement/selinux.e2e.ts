// Runs alone: hosts with their own kernel time out beside another lab.
import { seenInEveryLook } from "@/e2e/every-look";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { writeSite } from "@/features/confinement/testing/web-site";
import { RSYNC_COPY } from "@/features/storage/snapshots/protocol";
import type { LabHost } from "@/lab/lab";
import { findOwner, makeDiskCluster, makeReplicatedDisk, makeVolumes } from "@/lab/stand/disk-cluster";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

test.use({
  standName: "selinux",
  labOptions: { servers: 2, kernel: "uml", security: "selinux", sharedDisks: 2 },
});

const SLOW = { timeout: 120_000 };
/** The policy assigns it to no service. */
const SHOP = "/srv/shop";
const CONTENT = "httpd_sys_content_t";
const USERS_FILE = "<b>工资 $(list).html";

const typesOf = async (host: LabHost, ...paths: string[]) =>
  (await host.run(["stat", "--format=%C", ...paths]))
    .trim()
    .split("\n")
    .map((label) => label.split(":")[2]);

test.afterEach(async ({ stand }, { status }) => {
  if (status === "passed") return;
  for (const host of stand.lab.hosts)
    console.log((await host.exec(["journalctl", "--lines=40", "--grep=permissive=0|failed"])).stdout);
});

test("a confined web server serves from a labelled disk, and its denials are explained", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(870_000);
  const { lab, client } = stand;
  const address = groupAddress(lab);
  const dialog = page.getByRole("dialog");
  const item = page.locator('[data-attention="access-denied:Web-Server"]').first();
  const onAll = (argv: string[]) =>
    Promise.all(lab.hosts.map((host) => host.run(argv, { timeoutMs: SLOW.timeout })));
  const served = () => expect.poll(() => fetchPage(address), SLOW).toBe("the shop");
  const statusOf = async (path: string) =>
    (await fetch(`http://${address}/${encodeURIComponent(path)}`)).status;
  /** Runs the commands on the screen, as an administrator would. */
  async function cure(command: RegExp): Promise<void> {
    await onAll(["sh", "-ec", (await dialog.getByText(command).textContent(SLOW)) ?? "false"]);
  }

  // Bravo has only the journal.
  await lab.host("alpha").run(["systemctl", "start", "auditd"]);
  for (const host of lab.hosts) await makeVolumes(host, { data: 64 });
  await writeSite(lab.hosts, SHOP, "location /api { proxy_pass http://127.0.0.1:7071; }");
  const clusterId = await makeDiskCluster(stand, "pair");
  const resourcePage = `${stand.console.url}/clusters/${clusterId}/resources/Web-Server`;

  await test.step("a disk gets the label of its service, and an administrator's label stays", async () => {
    await makeReplicatedDisk(stand, { clusterId, name: "Shop", device: "/dev/lab/data", mountPoint: SHOP });
    const { owner } = await findOwner(stand, SHOP);
    expect(await typesOf(owner, SHOP)).toEqual(["var_t"]);
    await owner.writeFile(`${SHOP}/index.html`, "the shop\n");
    await owner.run(["mkdir", "--context=system_u:object_r:httpd_sys_rw_content_t:s0", `${SHOP}/uploads`]);
    await owner.run(["ln", "--symbolic", "/srv", `${SHOP}/link`]);
    // As an unconfined `nginx -t` leaves it. The daemon may not write it.
    await onAll(["install", "--context=system_u:object_r:var_run_t:s0", "/dev/null", "/run/nginx.pid"]);
    const { resources } = webGroup(address, true);
    await client.operate({ type: "application.add", clusterId, group: "Shop", resources }, { seconds: 180 });
    await served();
    expect(await owner.run(["ps", "-C", "nginx", "-o", "label="])).toMatch(/^(\S+:httpd_t:\S+\s+)+$/);
    expect(await typesOf(owner, SHOP, `${SHOP}/uploads`, "/srv")).toEqual([
      CONTENT,
      "httpd_sys_rw_content_t",
      "var_t",
    ]);
  });

  await test.step("the labels move with the disk, and with its copies", async () => {
    const { standby } = await findOwner(stand, SHOP);
    await client.operate(
      { type: "group.move", clusterId, group: "Shop", node: standby.name },
      { seconds: 180 },
    );
    await served();
    await standby.run(["rsync", ...RSYNC_COPY, `${SHOP}/`, "/srv/copy"]);
    expect(await typesOf(standby, "/srv/copy/index.html")).toEqual([CONTENT]);
    expect
      .soft(await client.call("listDenials", { params: { id: clusterId } }))
      .toEqual({ denials: [], unknownNodes: [] });
  });

  await test.step("a denied file and a denied connection are explained while the service runs", async () => {
    const { owner } = await findOwner(stand, SHOP);
    await owner.writeFile(`/srv/${USERS_FILE}`, "moved\n");
    await owner.run(["mv", `/srv/${USERS_FILE}`, SHOP]);
    await page.goto(resourcePage);
    await expect(async () => {
      expect([await statusOf(USERS_FILE), await statusOf("api")]).toEqual([403, 502]);
      await expect(item).toContainText("with the label var_t");
    }).toPass(SLOW);
    await item.getByRole("button", { name: "Show Denials" }).click();
    await expect(dialog).toContainText(USERS_FILE);
    await expect(dialog).toContainText("setsebool -P httpd_can_network_connect on", SLOW);
    expect(await client.waitForState("the state", 10, (state) => JSON.stringify(state))).not.toContain(
      "工资",
    );
    await seen(page, "file-and-connection");
    await cure(/^semanage fcontext/);
    expect(await statusOf(USERS_FILE)).toBe(200);
  });

  await test.step("a denied port is explained at the failed resource, and its cure works", async () => {
    await writeSite(lab.hosts, SHOP, "listen 7072;");
    await (await findOwner(stand, SHOP)).owner.run(["nginx", "-s", "stop"]);
    await page.goto(resourcePage);
    await expect(item).toContainText(
      "SELinux blocked Web-Server on alpha, bravo. This may have caused",
      SLOW,
    );
    await expect(item).toContainText("may not listen on port 7072");
    await seen(page, "failed-resource");
    await seenInEveryLook(page, { dashboard: stand.console.url });
    await item.getByRole("button", { name: "Show Denials" }).click();
    await expect(dialog).toContainText("semanage port -a -t http_port_t -p tcp 7072");
    await seen(page, "port");
    await cure(/^semanage port/);
    await client.operate({ type: "group.bring-online", clusterId, group: "Shop" }, { seconds: 180 });
    await served();
    await expect(item).toBeHidden(SLOW);
  });

  await test.step("a new file system is labelled like the folder that it covers", async () => {
    await onAll(["mkdir", "--context=system_u:object_r:httpd_cache_t:s0", "/srv/cache"]);
    const expected = { "/srv/www": CONTENT, "/srv/cache": "httpd_cache_t" };
    for (const [i, [mountPoint, type]] of Object.entries(expected).entries()) {
      const disk = { name: `Disk${i}`, device: `/dev/disk/by-id/lab-shared${i}`, mountPoint };
      await client.operate(
        { type: "shared-disk.create", clusterId, ...disk, layout: "plain", reservePercent: 0 },
        { seconds: 240 },
      );
      expect.soft(await typesOf((await findOwner(stand, mountPoint)).owner, mountPoint)).toEqual([type]);
    }
  });

  await test.step("the copy of a synchronised folder gets the policy's labels, except for an administrator's", async () => {
    const [host, top] = [lab.host("bravo"), "/srv/site"];
    await host.run(["mkdir", "-p", `${top}/www/pages`, `${top}/www/own/below`]);
    await host.run(["chcon", "-R", "--type=httpd_cache_t", `${top}/www/own`]);
    const program = `import folder_labels; folder_labels.apply_policy("${top}")`;
    await host.run(["env", "PYTHONPATH=/usr/lib/ocf/lib/understudy", "python3", "-B", "-c", program]);
    expect(await typesOf(host, `${top}/www/pages`, `${top}/www/own/below`)).toEqual([
      CONTENT,
      "httpd_cache_t",
    ]);
  });

  expect(await onAll(["getenforce"])).toEqual(["Enforcing\n", "Enforcing\n"]);
});
