import { describe, expect, it, onTestFinished } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import type { TemplateId } from "@/features/application-templates/templates/all";
import {
  answer,
  append,
  DISK,
  install,
  moveAway,
  onNodes,
  ownerOf,
  page,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { createApplication } from "@/features/application-templates/testing/create-application";
import {
  expectRefusal,
  type Fields,
  fillWizard,
  finishWizard,
} from "@/features/application-templates/testing/fill-wizard";
import { triedApplication } from "@/features/application-templates/testing/tried-applications";
import { databaseLab } from "@/features/database-replication/testing/database-scene";
import { groupAddress } from "@/lab/stand/web-cluster";

const SITE = "/etc/nginx/sites-enabled/library";
const site = 'server { listen 80; server_name library.example.org; return 200 "books"; }\n';

let scene: DiskScene;
setDiskScene("past", { ...sceneOptions, ...databaseLab }, async (ready) => {
  scene = ready;
  await ready.screen.page.goto(`${ready.stand.client.url}/clusters/${ready.clusterId}`);
});
const host = (name: string) => scene.stand.lab.host(name);
const address = () => groupAddress(scene.stand.lab, 20);
const openWizard = (template: TemplateId, settings: Fields = {}) =>
  fillWizard(scene, { template, name: "Shop", address: address(), settings });

it("a disk that the nodes do not have stops the wizard", async () => {
  await openWizard("nginx", { "Where is its data": "disk", Device: "/dev/shared9" });
  await expectRefusal(scene, "/dev/shared9 does not exist on bravo", "application-no-device");
});

it("a port that is in use on every node stops the wizard", async () => {
  await onNodes(scene, (each) => each.run(["nginx"]));
  await openWizard("nginx");
  await expectRefusal(scene, "Port 80 on bravo is in use by nginx", "application-port-taken");
  await onNodes(scene, (each) => each.run(["nginx", "-s", "stop"]));
});

describe("nginx without a default site", { timeout: 300_000 }, () => {
  it("is warned of a site that only one node has", async () => {
    await onNodes(scene, (each) =>
      each.writeFile(
        "/etc/nginx/sites-enabled/default",
        "server { listen 80 default_server; return 444; }\n",
      ),
    );
    await host("bravo").writeFile(SITE, site);
    await openWizard("nginx");
    await scene.screen.shows(`bravo uses ${SITE}, but alpha does not`, "site-on-one-node");
    await host("alpha").writeFile(SITE, site);
  });

  it("comes online on either node", async () => {
    await finishWizard(scene);
    await moveAway(scene, "Shop");
    await answer(scene, {
      run: [...page(address()).run, "--header", "Host: library.example.org"],
      expect: /books/,
    });
  });

  it("keeps the resource agents' package from being removed", async () => {
    const { code, stderr } = await host("bravo").exec(
      ["dpkg", "--remove", "understudy-resource-agents"],
      slow,
    );
    expect([code, stderr]).toEqual([1, expect.stringContaining("understudy-agent needs this package")]);
    expect(await host("bravo").run(["systemctl", "is-active", "understudy-agent"])).toBe("active\n");
    await removeWithoutTraces(scene, "Shop", "Shop-Servers");
  });

  it("is asked for the site whose host name was entered", async () => {
    await openWizard("nginx", { "Host name": "library.example.org" });
    await finishWizard(scene);
    const logs = await onNodes(scene, (each) => each.run(["cat", "/var/log/nginx/access.log"]));
    expect(logs.join("")).toContain('"GET / HTTP/1.0" 200 5');
    await removeWithoutTraces(scene, "Shop", "Shop-Servers");
  });
});

it("a server that cannot start fails its operation with its own reason", { timeout: 300_000 }, async () => {
  const configfile = "/etc/nginx/broken.conf";
  await onNodes(scene, (each) => each.writeFile(configfile, "misspelt on;\n"));
  const group = {
    name: "Shop",
    resources: [{ name: "Shop-Server", type: "ocf:understudy:nginx", parameters: { configfile } }],
  };
  await expect(
    scene.stand.client.operate({ type: "group.create", clusterId: scene.clusterId, group }),
  ).rejects.toThrow('unknown directive "misspelt"');
  await removeWithoutTraces(scene, "Shop");
});

describe("PostgreSQL", { timeout: 400_000 }, () => {
  const usual = triedApplication("postgresql");
  const RULES = "/etc/postgresql/15/main/pg_hba.conf";
  const usesChosenDirectory = () =>
    answer(scene, {
      run: ["psql", `postgresql://postgres@${address()}:5440`, "--command=show data_directory"],
      expect: /\/srv\/data\/15\/main/,
    });

  it("runs in the chosen directory and on the chosen port, whatever postgresql.conf says (L2)", async () => {
    const settings = { "Data directory": "/srv/data/15/main", Port: "5440" };
    await createApplication(scene, { ...usual, mountPoint: "/srv/data", settings }, "Shop", address());
    await usesChosenDirectory();
    await moveAway(scene, "Shop");
    await usesChosenDirectory();
  });

  it("stays healthy and moves if its superuser needs a password", async () => {
    const owner = host(await ownerOf(scene, "Shop"));
    const replaceMethod = async (script: string) => {
      await onNodes(scene, (each) => each.run(["sed", "--in-place", script, RULES]));
      await onNodes(scene, (each) =>
        each.exec(["pkill", "-HUP", "--pidfile=/srv/data/15/main/postmaster.pid"]),
      );
    };
    await replaceMethod("/^local/s/peer$/md5/");
    onTestFinished(() => replaceMethod("/^local/s/md5$/peer/"));
    await owner.run(["crm_resource", "--force-check", "--resource=Shop-Database"], slow);
    await moveAway(scene, "Shop");
  });

  it("fails its check if it answers but cannot open its databases", async () => {
    const owner = host(await ownerOf(scene, "Shop"));
    const check = [
      "env",
      "PGPORT=5440",
      "setpriv",
      "--reuid=postgres",
      "/usr/lib/ocf/lib/understudy/postgresql-check",
      "--command=select",
    ];
    await owner.run(check);
    // The cluster's own check uses template1, so the server keeps running.
    await owner.run(["chmod", "0", "/srv/data/15/main/base/5"]);
    const { code, stderr } = await owner.exec(check);
    await owner.run(["chmod", "700", "/srv/data/15/main/base/5"]);
    expect([code, stderr]).toEqual([2, expect.stringContaining("Permission denied")]);
  });

  it("returns within a minute from a node where it ends at its start, and logs the reason", async () => {
    const owner = await ownerOf(scene, "Shop");
    const node = owner === "alpha" ? "bravo" : "alpha";
    await append(host(node), RULES, "host all all samenet trsut\n");
    const { stand, clusterId } = scene;
    await expect(
      stand.client.operate({ type: "group.move", clusterId, group: "Shop", node }, { seconds: 60 }),
    ).rejects.toThrow("Can't start PostgreSQL");
    await usesChosenDirectory();
    expect(await ownerOf(scene, "Shop")).toBe(owner);
    const logs = await host(node).run(["cat", "/var/log/postgresql/postgresql-15-main.log"]);
    expect(logs).toContain('invalid authentication method "trsut"');
  });

  it("needs attention while a node would start it at boot", async () => {
    await host("bravo").run(["systemctl", "enable", "postgresql"], slow);
    await scene.screen.shows("postgresql of Shop starts at boot on bravo", "postgresql-at-boot");
    await removeWithoutTraces(scene, "Shop");
  });
});

describe("MariaDB with a password for root", { timeout: 400_000 }, () => {
  const usual = triedApplication("mariadb");

  it("runs in the chosen directory on either node, whatever its configuration says (L2)", async () => {
    const prepare: typeof usual.prepare = async (each, at) => {
      await usual.prepare?.(each, at);
      await each.writeFile("/etc/mysql/mariadb.conf.d/99-old.cnf", "[mysqld]\ndatadir = /var/lib/mysql\n");
      await each.run(["mariadb", "--execute", "alter user root@localhost identified by 'lab'"]);
    };
    const chosen = { mountPoint: "/srv/data", settings: { "Data directory": "/srv/data" } };
    await createApplication(scene, { ...usual, ...chosen, prepare }, "Shop", address());
    const run = [
      "mariadb",
      `--host=${address()}`,
      "--user=shop",
      "--password=lab",
      "--execute=select @@datadir",
    ];
    await answer(scene, { run, expect: /\/srv\/data/ });
    await moveAway(scene, "Shop");
    await answer(scene, { run, expect: /\/srv\/data/ });
  });

  it("fails its check while it hangs", async () => {
    const owner = host(await ownerOf(scene, "Shop"));
    const { clusters } = await scene.stand.client.state();
    const check = clusters[scene.clusterId]?.resources["Shop-Check"]?.parameters.command?.split(" ") ?? [];
    await owner.run(check);
    const server = (await owner.run(["pidof", "mariadbd"])).trim();
    await owner.run(["kill", "-STOP", server]);
    expect((await owner.exec(check, { timeoutMs: 15_000 })).code).toBe(1);
    await owner.run(["kill", "-CONT", server]);
    await removeWithoutTraces(scene, "Shop");
  });
});

describe("the wizard", { timeout: 400_000 }, () => {
  it("brings an Apache online that redirects every request to HTTPS", async () => {
    await install(scene, ["apache2", "wget", "ssl-cert"]);
    await onNodes(scene, async (each) => {
      await each.writeFile(
        "/etc/apache2/sites-available/000-default.conf",
        "<VirtualHost *:80>\nRedirect permanent / https://localhost/\n</VirtualHost>\n",
      );
      await each.run(["a2enmod", "ssl"]);
      await each.run(["a2ensite", "default-ssl"]);
    });
    await openWizard("apache");
    await finishWizard(scene);
    await moveAway(scene, "Shop");
    await answer(scene, page(address(), /Moved Permanently/));
    await removeWithoutTraces(scene, "Shop", "Shop-Servers");
  });

  it("refuses a Redis whose directory is not on the chosen disk", async () => {
    await install(scene, ["redis-server"]);
    await onNodes(scene, (each) => each.run(["systemctl", "disable", "--now", "redis-server"], slow));
    await openWizard("redis", { "Where is its data": "disk", Device: DISK, "Mounted at": "/srv/data" });
    await expectRefusal(
      scene,
      "On bravo the application keeps its data in /var/lib/redis",
      "data-outside-disk",
    );
  });

  it("refuses a Dovecot that keeps mail in home folders", async () => {
    await install(scene, ["postfix", "dovecot-imapd"]);
    await onNodes(scene, (each) => each.run(["systemctl", "disable", "--now", "postfix", "dovecot"], slow));
    await openWizard("mail", { "Where is its data": "disk", Device: DISK });
    await expectRefusal(scene, "On bravo mail is kept in ~/mail", "mail-outside-disk");
  });

  it("does not vouch for a node that stops answering (L3)", async () => {
    await openWizard("nginx");
    await host("bravo").run(["systemctl", "stop", "understudy-agent"], slow);
    await scene.screen.dialog.getByRole("textbox", { name: /^Port/ }).fill("8080");
    await scene.screen.shows("It is unknown whether the application can run on bravo", "unchecked-node");
    expect(await scene.screen.dialog.textContent()).not.toContain("Every node accepts");
    await host("bravo").run(["systemctl", "start", "understudy-agent"], slow);
    await scene.screen.shows("Every node accepts these settings", "checked-again");
  });
});
