import { beforeEach, expect, it, vi } from "vitest";
import { mountResource } from "@/compiler/editing/cluster-disks";
import { applyCure } from "@/e2e/apply-cure";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import {
  DISK,
  moveAway,
  onNodes,
  ownerOf,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { fillWizard, finishWizard } from "@/features/application-templates/testing/fill-wizard";
import type { Cure } from "@/features/cures/protocol";
import { beginWizard } from "@/features/load-balancing/testing/farm-scene";
import { installOffered } from "@/lab/install-offered";
import { joinServers } from "@/lab/stand/join-servers";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

vi.setConfig({ testTimeout: 400_000 });
const packages = { alpha: ["mariadb-server"], bravo: ["mariadb-server"], charlie: ["postgresql"] };

let scene: DiskScene;
setDiskScene("cures", { ...sceneOptions, packages }, async (ready) => {
  scene = ready;
  await joinServers(scene.stand.client, [host("charlie")]);
});
beforeEach(async () => {
  await scene.screen.page.goto(`${scene.stand.console.url}/clusters/${scene.clusterId}/storage`);
});

const host = (name: string) => scene.stand.lab.host(name);
const sh = async (name: string, script: string) => (await host(name).run(["sh", "-ec", script], slow)).trim();
const button = (name: string) => scene.screen.dialog.getByRole("button", { name });
const press = (name: string) => applyCure(button(name));
const addressOf = (name: string) =>
  sh(name, `ip route get ${groupAddress(scene.stand.lab, 29)} | grep -oP 'src \\K\\S+'`);
const listeners = (name: string, port: number) =>
  sh(name, `ss -Hlnt sport = :${port} | awk '{print $4}' | sort`);

/** Returns the function that applies it. */
async function preview(name: string, cure: Cure) {
  const { client } = scene.stand;
  const serverId =
    Object.values((await client.state()).servers).find(({ hostname }) => hostname === name)?.id ?? "";
  const { digest } = await client.call("previewCure", { params: { id: serverId }, body: { cure } });
  return () =>
    client.operate({ type: "servers.cure", cures: [{ serverId, cure, digest }] }, { seconds: 200 });
}
const apply = async (name: string, cure: Cure) => (await preview(name, cure))();
const onAll = (port: number): Cure => ({ kind: "listen", port, address: null });

it("Add Node corrects a name that points to the loopback address", async () => {
  const { page, dialog } = scene.screen;
  await host("charlie").writeFile(
    "/etc/hosts",
    "127.0.0.1 localhost\n127.0.1.1 charlie.example.net charlie\n",
    0o644,
  );
  await page.goto(`${scene.stand.console.url}/clusters/${scene.clusterId}`);
  await chooseCommand(page, "File", /Add Node/);
  await dialog.getByRole("radio", { name: "charlie" }).check();
  await button("Next").click();
  expect(await press("Correct /etc/hosts on")).toContain("- 127.0.1.1 charlie.example.net charlie");
  await dialog.getByText(/charlie resolves the names of all servers.*match in both directions/).waitFor();
  expect(await sh("charlie", "getent ahostsv4 charlie; stat -c %a /etc/hosts")).toMatch(
    /^(?!127).*charlie.example.net.*644$/s,
  );
});

it("nginx outside a cluster is opened, and keeps its old file whenever that fails", async () => {
  const file = "/etc/nginx/conf.d/shop.conf";
  const own = `${await addressOf("charlie")}:81`;
  const site = `server { listen ${own}; return 200 shop; }`;
  await sh(
    "charlie",
    `echo '${site}' >${file}; chown www-data ${file}; chmod 640 ${file}; systemctl restart nginx`,
  );
  const isAsBefore = async () =>
    expect([await sh("charlie", `cat ${file}`), await listeners("charlie", 81)]).toEqual([site, own]);

  const pid = await sh("charlie", "echo 'nonsense;' >/etc/nginx/conf.d/bad.conf; cat /run/nginx.pid");
  await expect(apply("charlie", onAll(81))).rejects.toThrow("configuration test failed");
  expect(await sh("charlie", "rm /etc/nginx/conf.d/bad.conf; cat /run/nginx.pid")).toBe(pid);
  await isAsBefore();

  const beforeStart = (command: string) =>
    sh(
      "charlie",
      `d=/run/systemd/system/nginx.service.d; mkdir -p $d; printf '[Service]\\nExecStartPre=${command}\\n' >$d/test.conf; systemctl daemon-reload`,
    );
  await beforeStart(`/bin/grep -q ${own} ${file}`);
  await expect(apply("charlie", onAll(81))).rejects.toThrow("The old files are restored");
  await isAsBefore();

  // The job is killed once, while nginx is down.
  await sh("charlie", "mkfifo /run/gate");
  await beforeStart('/bin/sh -c "! mkdir /run/held || cat /run/gate"');
  const applied = apply("charlie", onAll(81));
  const job = await until("nginx waits", 60, () =>
    sh("charlie", "test -d /run/held; systemctl show --value -p Id 'understudy-job-*'"),
  );
  await sh("charlie", `systemctl kill --kill-who=main --signal=KILL ${job}; : <>/run/gate`);
  await applied;
  expect(await listeners("charlie", 81)).toBe("0.0.0.0:81");
  expect(await sh("charlie", `stat -c '%U %a' ${file}`)).toBe("www-data 640");
  expect((await sh("charlie", `cat /var/lib/understudy/replaced/*${file}`)).split("\n")).toEqual(
    Array(4).fill(site),
  );
});

it("units are stopped with their triggers, but never unseen, and never those of the system", async () => {
  const stop = (unit: string): Cure => ({ kind: "stop-unit", unit });
  for (const unit of ["corosync", "understudy-agent", "dbus", "multi-user.target"])
    await expect(preview("alpha", stop(unit))).rejects.toThrow(
      "the system, the cluster or the console needs",
    );
  await expect(preview("alpha", stop("nothing"))).rejects.toThrow("has no unit");
  await host("charlie").writeFile(
    "/opt/till.service",
    "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n",
  );
  await host("charlie").writeFile(
    "/etc/systemd/system/till.socket",
    "[Socket]\nListenStream=/run/till\n[Install]\nWantedBy=sockets.target\n",
  );
  await sh("charlie", "systemctl enable /opt/till.service; systemctl enable --now till.socket");
  const outdated = await preview("charlie", stop("till"));
  await sh("charlie", "systemctl start till");
  await expect(outdated()).rejects.toThrow("changed since the preview");
  await apply("charlie", stop("till"));
  expect(
    await sh(
      "charlie",
      "systemctl is-active till till.socket || systemctl is-enabled till till.socket || true",
    ),
  ).toBe("inactive\ninactive\nlinked\ndisabled");

  await sh("charlie", "systemctl enable nginx; systemctl mask --now nginx");
  await apply("charlie", { kind: "unmask-unit", unit: "nginx" });
  expect(await sh("charlie", "systemctl is-enabled nginx || true")).toBe("disabled");
});

it("running databases and Apache are opened, and Redis only with a password", async () => {
  await installOffered(host("charlie"), ["redis-server", "apache2"]);
  const own = await addressOf("charlie");
  await sh(
    "charlie",
    `echo 'Listen ${own}:82' >/etc/apache2/ports.conf; systemctl restart postgresql redis-server apache2`,
  );
  await expect(preview("charlie", onAll(6379))).rejects.toThrow("sets no password");
  await sh("charlie", "echo 'requirepass lab' >>/etc/redis/redis.conf");
  for (const port of [5432, 6379, 82]) {
    await apply("charlie", onAll(port));
    expect(await listeners("charlie", port)).toMatch(/^(0\.0\.0\.0|\*):/);
  }
});

it("New Web Farm moves the web servers to their own addresses and back", async () => {
  await onNodes(scene, ({ name }) => sh(name, "echo same >/var/www/html/index.html; systemctl start nginx"));
  try {
    await beginWizard(scene, "Farm", groupAddress(scene.stand.lab, 22));
    await button("Next").click();
    await button("Next").click();
    await press("Listen on the node's address: port 80 on alpha, bravo");
    expect(await listeners("bravo", 80)).toContain(`${await addressOf("bravo")}:80`);
    await scene.screen.shows("For shares, let it listen on all addresses", "cures-farm");
    await press("Listen on all addresses: port 80 on alpha, bravo");
    expect(await listeners("bravo", 80)).toContain("0.0.0.0:80");
  } finally {
    await onNodes(scene, ({ name }) => sh(name, "systemctl stop nginx"));
  }
});

it("Protect This Service opens a web server that listens only at its server's address", async () => {
  const { stand, screen, clusterId } = scene;
  await sh(
    "alpha",
    `echo 'server { listen ${await addressOf("alpha")}:81; }' >/etc/nginx/conf.d/shop.conf; systemctl restart nginx`,
  );
  try {
    const serverId = (await stand.client.state()).clusters[clusterId]?.nodes.alpha?.serverId;
    await screen.page.goto(`${stand.console.url}/servers/${serverId}`);
    await screen.page.getByRole("tab", { name: "What runs here" }).click();
    await screen.page
      .locator('[data-service="nginx.service"]')
      .getByRole("button", { name: "Protect This Service" })
      .click();
    await button("Next").click();
    await screen.dialog.getByLabel(/^Address/).fill(groupAddress(stand.lab, 23));
    await button("Next").click();
    await press("Listen on all addresses: port 81 on alpha");
    expect(await listeners("alpha", 81)).toBe("0.0.0.0:81");
  } finally {
    await sh("alpha", "rm /etc/nginx/conf.d/shop.conf; systemctl stop nginx");
  }
});

it("a used MariaDB gets onto a cluster disk that hides its data, by buttons alone", async () => {
  const { stand, clusterId, screen } = scene;
  const address = groupAddress(stand.lab, 20);
  await onNodes(scene, (each) => installOffered(each, ["psmisc", "kmod"]));
  await sh(
    "alpha",
    `mkfs.ext4 -q -F ${DISK}; systemctl enable --now mariadb
    mariadb -e "create database shop; create table shop.orders select 'teapot'; create user shop; grant all on shop.* to shop@'%'"`,
  );
  await screen.create("New Replicated Database…");
  await screen.dialog.getByRole("combobox").filter({ hasText: "MariaDB" }).selectOption({ label: "MariaDB" });
  await press("at boot on alpha");
  expect(await sh("alpha", "systemctl is-enabled mariadb || systemctl is-active mariadb")).toBe(
    "disabled\nactive",
  );

  const open = async () => {
    await screen.page.reload();
    await fillWizard(scene, { template: "mariadb", name: "Shop", address });
  };
  await open();
  await button("Protect the service on alpha instead").click();
  await screen.page.getByRole("dialog", { name: /^Protect/ }).waitFor();
  await open();
  await screen.shows("Protect the service on alpha instead", "cures-application");
  await expect(press("Listen on all addresses")).rejects.toThrow("still runs");
  expect(await press("Stop and disable mariadb")).toContain("Its clients lose the service");
  await press("Undo the stop of mariadb");
  expect(await sh("alpha", "systemctl is-active mariadb")).toBe("active");
  await press("Stop and disable mariadb");
  expect(await press("Listen on all addresses: port 3306 on alpha, bravo")).toContain(
    "+ bind-address = 0.0.0.0",
  );

  const folder = "/var/lib/mysql";
  const contents = `cd ${folder}; find . -type f -exec sha256sum {} + | sort; stat -c '%U %a' . shop`;
  const original = await sh("alpha", contents);
  const resources = [mountResource("Shop", { device: DISK, mountPoint: folder, fileSystem: "ext4" })];
  await stand.client.operate({
    type: "group.create",
    clusterId,
    group: { name: "Shop", preferredOwners: ["alpha"], resources },
  });
  expect(await ownerOf(scene, "Shop")).toBe("alpha");
  await open();
  await press("Copy the data of alpha");
  expect(await sh("alpha", contents)).toBe(original);
  const again: Cure = { kind: "copy-data", disk: "Shop-Files", from: folder, to: folder, units: [] };
  await expect(preview("alpha", again)).rejects.toThrow("already has files");

  // As after a crash while the copy was moved into place.
  await sh(
    "alpha",
    `cd ${folder}; mkdir -m 700 .understudy-copy; d=.understudy-copy/${encodeURIComponent(folder)}; install -d -o mysql -g mysql $d; mv shop $d`,
  );
  await open();
  await screen.shows("is not finished", "cures-unfinished");
  expect(await button("Next").isEnabled()).toBe(false);
  await press("Copy the data of alpha");
  await finishWizard(scene);
  await moveAway(scene, "Shop");
  expect(await sh("alpha", `mariadb -h ${address} -u shop -Ne 'select * from shop.orders'`)).toBe("teapot");
  expect(await sh("alpha", contents)).toBe(original);
});

it("the check names a linked folder, an outdated copy and an offline disk", async () => {
  const { stand, clusterId } = scene;
  const { client } = stand;
  const owner = await ownerOf(scene, "Shop");
  const dataCopy = { disk: "Shop-Files", from: "/srv/files", to: "/var/lib/mysql/files", units: [] };
  const none = {
    started: [],
    running: [],
    programs: [],
    freePorts: [],
    servedPorts: [],
    paths: [],
    sameFiles: [],
  };
  const found = async () => {
    const { nodes } = await client.call("checkApplication", {
      params: { id: clusterId },
      body: { ...none, address: null, dataCopy },
    });
    return nodes.flatMap(({ faults, warnings }) => [...faults, ...warnings]).map(({ code }) => code);
  };
  await sh(owner, "mkdir -p /srv/files; echo old >/srv/files/a; ln -s /opt /srv/files/log");
  expect(await found()).toEqual(["application.disk-empty", "cures.linked-data"]);
  await sh(owner, "rm /srv/files/log");
  await apply(owner, { kind: "copy-data", ...dataCopy });
  await sh(owner, "echo new >/srv/files/a");
  expect(await found()).toEqual(["application.copy-outdated"]);
  await apply(owner, { kind: "copy-data", ...dataCopy });
  expect(await sh(owner, "cd /var/lib/mysql; cat files/a .understudy-set-aside/*/a")).toBe("new\nold");
  await client.operate({ type: "group.take-offline", clusterId, group: "Shop" }, { seconds: 120 });
  expect(await found()).toEqual(["application.disk-offline"]);
});

it("a service of the cluster is neither stopped nor restarted, and its folder gets an SSH server", async () => {
  const { stand, screen } = scene;
  const address = groupAddress(stand.lab, 21);
  await fillWizard(scene, {
    template: "service",
    name: "Web",
    address,
    settings: { Service: "nginx", "Where is its data": "nowhere" },
  });
  await finishWizard(scene);
  const owner = await ownerOf(scene, "Web");
  await expect(preview(owner, { kind: "stop-unit", unit: "nginx" })).rejects.toThrow(
    "The cluster runs nginx",
  );
  await expect(preview(owner, { kind: "listen", port: 80, address })).rejects.toThrow(
    "The cluster runs nginx",
  );

  await screen.create("Synchronise Folder…");
  await screen.dialog.getByLabel(/^Group/).selectOption("Web");
  await screen.dialog.getByRole("textbox", { name: /^Folder/ }).fill("/var/www/html");
  await button("Synchronise Folder").click();
  const [node = ""] = (await press("Install an SSH server on")).split("\n");
  await screen.shows("Now try again", "cures-ssh");
  expect(await sh(node, "systemctl is-active ssh; test -s /etc/ssh/ssh_host_ed25519_key")).toBe("active");
});
