import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { SYNCED_ROOT } from "@/features/service-protection/model/synced-store";
import { bringBack, startSshServer } from "@/features/service-protection/testing/folder-hosts";
import { Writer } from "@/features/service-protection/testing/writer";
import type { LabHost } from "@/lab/host";
import { GALLERY_DATA, galleryLedger, setUpGallery } from "@/lab/plain-server/gallery";
import { makeCluster } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { api } from "@/protocol/api";

test.use({ standName: "without-disk", labOptions: { servers: 2 } });

const SLOW = { timeout: 120_000 };
/** Longer than a browser waits for other answers. */
const SLOW_PLAN_MS = 31_000;
const SLOW_UNIT = "[Unit]\nBefore=gallery.service\n[Service]\nType=oneshot\nExecStart=/bin/sleep 6\n";
const BACKUP = "/usr/bin/rsync -a --delete /opt /backup/";
const sh = async (host: LabHost, script: string) =>
  (await host.run(["sh", "-ec", script], { timeoutMs: SLOW.timeout })).trim();

test("without DRBD, a service's files go to a synchronised folder, survive a crash, and are given back", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_500_000);
  const { lab, client } = stand;
  const [alpha, bravo] = [lab.host("alpha"), lab.host("bravo")];
  const address = groupAddress(lab);
  const dialog = page.getByRole("dialog");
  const press = (name: string) => dialog.getByRole("button", { name, exact: true }).click(SLOW);

  await setUpGallery(alpha);
  await sh(alpha, "mkdir -p /etc/cron.d /etc/cron.daily /backup");
  await alpha.writeFile("/etc/cron.d/nightly", `0 0 29 2 * root ${BACKUP}\n`);
  await alpha.writeFile("/etc/cron.daily/vault", `#!/bin/sh\n${BACKUP}\n`, 0o755);
  await alpha.writeFile(
    "/etc/systemd/system/vault.service",
    `[Service]\nType=oneshot\nExecStart=${BACKUP}\n`,
  );
  await alpha.writeFile("/etc/systemd/system/vault.timer", "[Timer]\nOnActiveSec=1week\n");
  await sh(alpha, "systemctl start vault.timer");
  /** Runs all three jobs, and counts the files in the backup. */
  const backUp = async () =>
    Number(
      await sh(
        alpha,
        `cut -d" " -f7- /etc/cron.d/nightly | sh; /etc/cron.daily/vault; systemctl start vault.service
        ls /backup${GALLERY_DATA} | wc -l`,
      ),
    );
  const { id: clusterId } = await makeCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] });
  const cluster = async () => (await client.state()).clusters[clusterId];
  const writer = new Writer(galleryLedger, alpha.addresses.public);
  page.once("close", () => writer.stop());
  const unitNow = () =>
    sh(
      alpha,
      "systemctl is-enabled gallery; systemctl cat gallery vault.service; cat /etc/cron.d/nightly /etc/cron.daily/vault",
    );
  const unitBefore = await unitNow();
  const protect = (wishes: { store?: "folder"; sshPort?: number }) =>
    client.operate(
      {
        type: "service.protect",
        clusterId,
        node: "alpha",
        services: ["gallery.service"],
        folders: [GALLERY_DATA],
        disk: null,
        address,
        ...wishes,
      },
      { seconds: 400 },
    );
  async function runsAsBefore(): Promise<void> {
    expect.soft(await writer.lostAt(alpha.addresses.public)).toEqual([]);
    expect.soft(await unitNow()).toBe(unitBefore);
    expect
      .soft(await sh(alpha, "cibadmin --query --scope configuration; findmnt --list"))
      .not.toMatch(/gallery/i);
    await expect.poll(async () => (await cluster())?.groups).toEqual({});
  }

  await test.step("the plan refuses a missing SSH server, a database and a pipe", async () => {
    await page.goto(`${stand.console.url}/servers/${(await cluster())?.nodes.alpha?.serverId}`);
    await page.getByRole("tab", { name: "What runs here" }).click(SLOW);
    await page
      .locator('[data-service="gallery.service"]')
      .getByRole("button", { name: "Protect This Service" })
      .click(SLOW);
    await expect(dialog.getByLabel(GALLERY_DATA)).toBeChecked(SLOW);
    await press("Next");
    await dialog.getByLabel("Address for clients").fill(address);
    await dialog.getByLabel("Storage for the data").selectOption("a folder");
    await seen(page, "folder-destination");
    await dialog.getByLabel("Storage for the data").selectOption("the best");
    await press("Next");
    await expect(dialog.getByRole("alert")).toContainText("needs an SSH server on bravo", SLOW);
    await Promise.all([alpha, bravo].map(startSshServer));
    for (const [script, sentence] of [
      [
        `python3 -c "import sqlite3; sqlite3.connect('odd').execute('create table t(a)')"`,
        "holds a database",
      ],
      ["mkfifo odd", "odd is a socket, pipe or device"],
    ] as const) {
      await sh(alpha, `cd ${GALLERY_DATA}; ${script}`);
      await press("Check Again");
      await expect(dialog.getByRole("alert")).toContainText(sentence, SLOW);
      await sh(alpha, `rm ${GALLERY_DATA}/odd`);
    }
    await seen(page, "folder-refusal");
  });

  await test.step("a request that names no store does not fall back to a folder", async () => {
    await expect(protect({})).rejects.toThrow("no DRBD module");
  });

  await test.step("a wrong SSH port undoes everything", async () => {
    await expect(protect({ store: "folder", sshPort: 2222 })).rejects.toThrow("cannot be reached over SSH");
    await runsAsBefore();
    expect.soft(await sh(alpha, `ls -A ${SYNCED_ROOT}`)).toBe("");
  });

  await test.step("the plan names a link that leads out, and proposes time for a large, busy file", async () => {
    await sh(alpha, `cd ${GALLERY_DATA}; ln -s /mnt/films films; fallocate --length=1100M busy`);
    await press("Check Again");
    await expect(dialog).toContainText("is a link to /mnt/films, which does not fail over", SLOW);
    await seen(page, "folder-large-data");
    await dialog.getByRole("button", { name: /^Allow \d+ s$/ }).click();
    await expect(dialog).toContainText(/up to [2-9]\d s for the last changes/);
    await sh(alpha, `cd ${GALLERY_DATA}; rm films busy`);
    await press("Back");
  });

  await test.step("the wizard waits for a slow plan", async () => {
    const plan = `**${api.planProtection.path.replace("{id}", clusterId)}`;
    await page.route(plan, (route) => void setTimeout(() => route.continue(), SLOW_PLAN_MS), { times: 1 });
    await press("Next");
    await expect(dialog).toContainText("Checking the servers");
    await seen(page, "folder-checking");
    await expect(dialog).toContainText(`${GALLERY_DATA}: after a crash`, SLOW);
    for (const job of ["/etc/cron.d/nightly", "/etc/cron.daily/vault", "vault.timer"])
      await expect.soft(dialog).toContainText(`${job} on alpha backs up the service's data`);
    await seen(page, "folder-plan");
  });

  await test.step("the standby has a complete copy when the wizard ends", async () => {
    writer.longestPauseMs = 0;
    await press("Protect");
    await operationSucceeds(dialog, 400_000);
    const copied = await sh(bravo, `cd ${SYNCED_ROOT}/*/service-*; test -e current; ls data${GALLERY_DATA}`);
    const original = await sh(alpha, `ls /var/lib/understudy-kept/*/original${GALLERY_DATA}`);
    expect(copied.split("\n")).toEqual(expect.arrayContaining(original.split("\n")));
    expect.soft(await writer.lostAt(address)).toEqual([]);
    console.log(`the client paused for ${Math.round(writer.longestPauseMs)} ms`);
    await expect(page.locator('[data-service="gallery.service"]')).toContainText("Run by the cluster", SLOW);
    await seen(page, "folder-done");
    await expect(
      client.operate({ type: "folder.remove", clusterId, resource: "Gallery-Sync" }),
    ).rejects.toThrow("Gallery-Sync");
  });

  const rowsOf = async (kind: string) =>
    (await cluster())?.attention.filter((each) => each.kind === kind).map(({ phrase }) => phrase.fallback);

  await test.step("L10: a data folder that is added later makes the verdict no", async () => {
    const check = () => client.call("getStandbyCheck", { params: { id: clusterId, name: "Gallery" } });
    await check();
    expect.soft(await rowsOf("data-unsafe")).toEqual([]);
    await sh(alpha, "install -d -o gallery /opt/gallery/uploads");
    await check();
    await expect
      .poll(() => rowsOf("data-unsafe"), SLOW)
      .toEqual([expect.stringContaining("/opt/gallery/uploads")]);
    expect.soft((await cluster())?.verdicts.Gallery?.answer).toBe("no");
    await page.goto(`${stand.console.url}/clusters/${clusterId}/groups/Gallery`);
    await expect.soft(page.getByText("/opt/gallery/uploads does not fail over").first()).toBeVisible();
    await seen(page, "folder-data-left");
    await sh(alpha, "rmdir /opt/gallery/uploads");
    await check();
    await expect.poll(() => rowsOf("data-unsafe"), SLOW).toEqual([]);
  });

  const backedUp = await backUp();
  expect(backedUp).toBeGreaterThan(0);

  await test.step("a move waits for a queued start, loses nothing, and ends only the folder's users", async () => {
    await bravo.writeFile("/etc/systemd/system/slow.service", SLOW_UNIT);
    await sh(bravo, "systemctl add-wants --runtime gallery.service slow.service");
    for (const [unit, folder] of Object.entries({ inside: GALLERY_DATA, outside: "/var/lib" }))
      await sh(alpha, `systemd-run --unit=${unit} --working-directory=${folder} sleep 3600`);
    await client.operate({ type: "group.move", clusterId, group: "Gallery", node: "bravo" });
    expect.soft(await writer.lostAt(address)).toEqual([]);
    expect.soft(await sh(alpha, "systemctl is-active inside outside")).toBe("failed\nactive");
  });

  await test.step("the server's backups of /opt do not run without the data, and a row says so", async () => {
    expect.soft(await backUp()).toBe(backedUp);
    await expect
      .poll(() => rowsOf("backup-not-running"), SLOW)
      .toEqual([expect.stringContaining("vault.timer")]);
    await page.goto(stand.console.url);
    await expect.soft(page.getByText("does not run on alpha").first()).toBeVisible();
    await seen(page, "folder-backup-stopped");
  });

  await test.step("a crash loses only what no round has copied", async () => {
    const early = await galleryLedger.list(address);
    await expect
      .poll(
        async () => (await sh(alpha, `ls ${SYNCED_ROOT}/*/*/data${GALLERY_DATA}`)).split("\n").map(Number),
        SLOW,
      )
      .toEqual(expect.arrayContaining(early));
    await sh(bravo, "systemctl disable ssh; systemctl kill --signal=STOP 'understudy-folder-*'");
    await writer.lostAt(address);
    await bravo.crash();
    const lost = await writer.lostAt(address);
    expect(lost).not.toEqual([]);
    expect(lost.filter((entry) => early.includes(entry))).toEqual([]);
    await bringBack(stand, clusterId, "bravo");
  });

  await test.step("Stop Protecting waits for the files of the crashed node", async () => {
    await page.goto(`${stand.console.url}/clusters/${clusterId}/groups/Gallery`);
    await page.getByRole("button", { name: "Stop Protecting" }).first().click(SLOW);
    await expect(dialog).toContainText(`Each node keeps a copy in ${SYNCED_ROOT}`);
    await seen(page, "folder-stop");
    await press("Stop Protecting");
    await expect(dialog).toContainText("Wait until the owner has the files", SLOW);
    expect.soft(await writer.lostAt(address)).not.toEqual([]);
    await expect(dialog).not.toContainText("Copy the data while");
    await sh(bravo, "systemctl start ssh");
    await operationSucceeds(dialog, 300_000);
    await seen(page, "folder-stopped");
    await runsAsBefore();
    for (const host of [alpha, bravo])
      expect.soft(await sh(host, "cat /root/.ssh/authorized_keys || true")).not.toContain("synced-folder");
  });
});
