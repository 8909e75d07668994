import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { COPY_PORT } from "@/features/standby-check/protocol-tasks";
import { standbyServer } from "@/features/standby-check/server";
import { planCopy } from "@/features/standby-check/server/plan-copy";
import { noNeeds, SHOP, shopNeeds } from "@/features/standby-check/testing/shop";
import { installOffered } from "@/lab/install-offered";
import type { Lab } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import type { ServiceNeeds } from "@/protocol/service-needs";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { installOnServer } from "@/server/operations/steps/install-on-server";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

const { planStandby, prepareStandby } = standbyServer.provides;
const INSTALL =
  "apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends";
const LONG_MS = 400_000;

let lab: Lab;
let tested: ConsoleUnderTest;
const shellOf = (name: string) => async (input: string) =>
  (await lab.host(name).run(["sh", "-ec", input], { timeoutMs: LONG_MS })).trim();
const [alpha, bravo] = [shellOf("alpha"), shellOf("bravo")];
const serverOf = (name: string) =>
  Object.values(tested.parts.live.current.servers).find(({ hostname }) => hostname === name);
const participant = (name: string) => ({ name, serverId: serverOf(name)?.id ?? "" });
const request = (needs: ServiceNeeds) => ({
  from: participant("alpha"),
  to: participant("bravo"),
  needs,
  except: [],
});
const packageOf = async (name: string) => ({ name, version: await alpha(`dpkg-query -W ${name} | cut -f2`) });
const newRun = () => new OperationRun(randomUUID(), "admin", tested.parts.hub, () => {});
const standbyState = () =>
  bravo("cat /etc/passwd /etc/group; find /opt/vendor /etc/systemd/system | sort; dpkg-query -W | cksum");

async function prepare(needs: ServiceNeeds) {
  const [run, rollback] = [newRun(), new Rollback()];
  await prepareStandby(tested.parts, run, request(needs), rollback).catch(async (thrown) => {
    throw await rollback.after(thrown);
  });
  expect(run.steps.filter(({ state }) => state !== "succeeded")).toEqual([]);
  return { rollback, kept: run.steps.flatMap(({ finding }) => finding?.params.path ?? [])[0] };
}

async function expectRefused(needs: Partial<ServiceNeeds>, sentence: RegExp) {
  const before = await standbyState();
  await expect(prepare({ ...shopNeeds, ...needs })).rejects.toThrow(sentence);
  expect(await standbyState()).toBe(before);
}

async function during(host: typeof alpha, change: string, undo: string) {
  onTestFinished(async () => void (await host(undo)));
  await host(change);
}

beforeAll(async () => {
  lab = await openLab({ name: `standby-${process.pid}`, servers: 2, clusterPackages: false });
  tested = await ConsoleUnderTest.start({
    UNDERSTUDY_AGENT_BIND: lab.gateway,
    UNDERSTUDY_ADDRESS: lab.gateway,
  });
  const cookie = await tested.signIn();
  for (const host of lab.hosts)
    await host.run(["sh"], {
      input: (await tested.call("POST", "/api/v1/join-tokens", cookie, {})).body.line,
      timeoutMs: LONG_MS,
    });
  await eventually("both reports", () => serverOf("alpha")?.report && serverOf("bravo")?.report, 60);
  await alpha(SHOP);
});
afterAll(async () => {
  await tested?.stop();
  await lab?.down();
});

it.each([
  ["a taken user id", "useradd -N -u 777 anna", "userdel anna", /id 777, which anna has on bravo/],
  ["a taken group id", "groupadd -g 777 sales", "groupdel sales", /id 777, which sales has/],
  ["the name with another id", "useradd -N -u 778 shop", "userdel shop", /id 778 on bravo, but 777/],
  [
    "the id of a system account in use",
    "useradd -N -u 777 sshd; systemd-run -p Type=exec -u busy --uid 777 sleep 1d",
    "systemctl stop busy; userdel sshd",
    /which sshd has/,
  ],
  [
    "a unit that runs there",
    "systemd-run -u shop sleep 1d",
    "systemctl stop shop",
    /shop.service already runs/,
  ],
  [
    "a port in use",
    "systemd-run -u other --socket-property ListenStream=8080 true",
    "systemctl stop other.socket",
    /TCP 8080 is in use on bravo/,
  ],
  ["too little space", "mount -t tmpfs -o size=4m none /opt", "umount /opt", /17 MiB in \/opt, but has 4/],
  [
    "a link into the server's own files",
    "ln -s /boot /opt/vendor",
    "rm /opt/vendor",
    /leads to \/boot\/shop/,
  ],
])("refuses %s, and changes nothing", async (_, change, undo, sentence) => {
  await during(bravo, change, undo);
  await expectRefused({}, sentence);
});

it("refuses a package or a version that the repository lacks, and a folder of the whole system", async () => {
  await expectRefused(
    { packages: [{ name: "shop-tools", version: "1" }] },
    /source of bravo offers shop-tools/,
  );
  await expectRefused({ packages: [{ name: "nginx", version: "1.2.0-1" }] }, /would install nginx 1\.\d\d/);
  await expectRefused({ files: [{ path: "/etc", role: "configuration" }] }, /also has files of the system/);
});

describe("a copy", { timeout: LONG_MS }, () => {
  it("names the port that a foreign firewall blocks, and changes nothing", async () => {
    const chain = `chain input { type filter hook input priority 0; tcp dport ${COPY_PORT} drop; }`;
    await during(alpha, `nft 'table inet wall { ${chain}; }'`, "nft delete table inet wall");
    await expectRefused({}, /Allow TCP 5410 from/);
  });

  it("offers only the service's files, and only to the standby's key", async () => {
    const { hub } = tested.parts;
    const { transfer, fingerprints, accounts } = await planCopy(tested.parts, request(shopNeeds));
    const { from, to } = request(shopNeeds);
    await hub.runTask(from.serverId, "standby.offer", { ...transfer, peer: fingerprints.standby });
    const ask = async (host: typeof alpha, question: object) =>
      host(`node -p 'const i = require("/etc/understudy/identity.json"); i.key + i.certificate' >/run/own.pem
      curl -sk --retry 20 --retry-delay 1 --retry-connrefused --cert /run/own.pem -d '${JSON.stringify(question)}' https://${transfer.routes[0]?.owner}:${COPY_PORT} || echo refused`);
    expect(await ask(bravo, { ask: "list" })).toContain("/opt/vendor/shop/server");
    expect(await ask(alpha, { ask: "list" })).toBe("refused");
    for (const path of ["/etc/machine-id", "/opt/vendor/shop/data/orders"])
      expect(await ask(bravo, { ask: "files", paths: [path] })).toBe("refused");
    const wrongOwner = { ...transfer, accounts, id: randomUUID(), peer: fingerprints.standby };
    await expect(newRun().job(to, "standby.prepare", wrongOwner)).rejects.toMatchObject({
      problem: { detail: { text: "Error: another server answered" } },
    });
  });

  it("L4: copies accounts and files exactly, without data, and an undo restores the standby", async () => {
    await installOffered(lab.host("alpha"), ["acl"]);
    await alpha("setfacl -m u:daemon:r /opt/vendor/shop/server");
    await during(
      bravo,
      "mkdir -p /opt/vendor/shop/current; echo mine >/opt/vendor/shop/current/old",
      "rm -r /opt/vendor",
    );
    const before = await standbyState();
    const { rollback, kept } = await prepare(shopNeeds);
    const listing =
      "id shop; tar -c --acls --sort=name --exclude=data /opt/vendor/shop | tar -tvv --acls; stat -c '%U %a' /var/log/shop";
    expect(await bravo(listing)).toBe(await alpha(listing));
    expect(await bravo(listing)).toContain("user:daemon:r--");
    expect(await bravo("find /opt /var/log/shop -name data -o -name log")).toBe("");
    expect(await bravo("cat /etc/machine-id")).not.toBe(await alpha("cat /etc/machine-id"));
    expect(await bravo(`tar -xOf ${kept}`)).toBe("mine");
    expect(await alpha("ss -ltn")).not.toContain(`:${COPY_PORT}`);
    expect(await planStandby(tested.parts, request(shopNeeds))).toEqual({
      changes: [],
      refusals: [],
      uncertain: [],
    });
    await rollback.run();
    expect(await standbyState()).toBe(before);
  });

  it("moves an idle system account out of the way, with its files, through a crash", async () => {
    await bravo(
      "groupadd -g 777 haclient; useradd -u 777 -g 777 hacluster; install -o 777 -g 777 -m 2755 /bin/true /var/lib/tool",
    );
    await during(
      bravo,
      `cd /usr/sbin; mv usermod usermod.real; printf '#!/bin/sh\\nusermod.real "$@"; mkdir /root/moved && sleep 300' >usermod; chmod +x usermod`,
      "mv /usr/sbin/usermod.real /usr/sbin/usermod",
    );
    const crash = async () => {
      await eventually("the new id", () => bravo("find /root -name moved"), 120);
      await lab.host("bravo").crash();
      await lab.host("bravo").start();
    };
    await Promise.all([prepare(shopNeeds), crash()]);
    expect(await bravo("id -u shop; id -gn hacluster; stat -c '%U:%G %a' /var/lib/tool /opt/vendor")).toBe(
      "777\nhaclient\nhacluster:haclient 2755\nshop:shop 750",
    );
  });

  it("L4: spares a mount, data behind a link, and the files of another group", async () => {
    await during(
      bravo,
      "cd /opt/vendor/shop; mkdir share own; mount -t tmpfs none share; touch share/a own/a extra; ln -s $PWD/own /srv/data",
      "umount /opt/vendor/shop/share",
    );
    const asked = { ...request(shopNeeds), except: ["/srv/data"] };
    const { refusals } = await planCopy(tested.parts, {
      ...asked,
      inUse: [{ group: "Other", path: "/opt/vendor" }],
    });
    expect(refusals).toMatchObject([{ code: "standby.file-in-use" }]);
    await prepareStandby(tested.parts, newRun(), asked, new Rollback());
    expect(await bravo("cd /opt/vendor/shop; find -name a -o -name extra | sort")).toBe("./own/a\n./share/a");
  });

  it("L6: installs a web server through ufw, a restart of the owner's agent and a crash, and starts nothing", async () => {
    await alpha("apt-get -qq update");
    await installOffered(lab.host("alpha"), ["ufw"]);
    await alpha(
      `ufw --force enable; ${INSTALL} nginx; cd /etc/nginx/sites-enabled; rm default; echo 'server { return 200 shop; }' >shop`,
    );
    await eventually("ufw", () => serverOf("alpha")?.report?.firewall?.kind === "ufw", 90);
    await lab
      .host("bravo")
      .writeFile("/root/hook", "[ -e /usr/sbin/nginx ] && mkdir /root/held && sleep 300; true");
    await bravo("echo 'pre-invoke=sh /root/hook' >/etc/dpkg/dpkg.cfg.d/hold");
    const interrupt = async () => {
      await eventually("the installation", () => bravo("find /root -name held"), 120);
      await alpha("systemctl restart understudy-agent");
      await lab.host("bravo").crash();
      await lab.host("bravo").start();
    };
    const files = [{ path: "/etc/nginx", role: "configuration" } as const];
    const [{ kept }] = await Promise.all([
      prepare({ ...noNeeds, units: ["nginx.service"], packages: [await packageOf("nginx")], files }),
      interrupt(),
    ]);
    expect(await bravo("systemctl show --value -p ActiveState,UnitFileState nginx")).toBe(
      "inactive\ndisabled",
    );
    expect(await bravo(`tar -tf ${kept}`)).toBe("./etc/nginx/sites-enabled/default");
    expect(await bravo("systemctl start nginx; curl -s localhost")).toBe("shop");
    expect(await alpha("ufw status")).toBe("Status: active");
  });

  it("installs Podman and copies an image with its name", async () => {
    // The root of a lab host is an overlay, which cannot carry another one.
    const storage =
      '[storage]\ndriver = "vfs"\nrunroot = "/run/containers"\ngraphroot = "/var/lib/containers/storage"';
    const [path, name] = ["/etc/containers/storage.conf", "localhost/shop:1"];
    await alpha(`${INSTALL} podman; echo '${storage}' >${path}; tar -c /bin/sleep | podman import - ${name}`);
    const list = `podman images --quiet --no-trunc ${name}`;
    const id = await alpha(list);
    await prepare({
      ...noNeeds,
      packages: [await packageOf("podman")],
      files: [{ path, role: "configuration" }],
      images: [{ engine: "podman", id, name }],
    });
    expect(await bravo(list)).toBe(id);
  });

  it("keeps the ids of the owner's other services from the standby's next packages", async () => {
    const ids = "id -u wiki; id -g wiki";
    await alpha("adduser --system --group wiki");
    await prepare(noNeeds);
    await bravo("adduser --system --group later");
    expect(await bravo(ids)).toBe(await alpha(ids));
  });

  it("installs Pacemaker with ids that services do not get", async () => {
    await installOnServer(newRun(), participant("alpha"), ["pacemaker"]);
    expect(await alpha("stat -c %u:%g /var/lib/pacemaker/cib")).toBe("189:189");
  });

  it("keeps certificates for each node's own name, and copies one for both", async () => {
    const issue = (name: string) =>
      `cd /etc/ssl; openssl req -x509 -newkey ed25519 -nodes -days 900 -subj /CN=${name} -keyout shop.key -out shop.crt`;
    const files = ["key", "crt"].map((type) => ({
      path: `/etc/ssl/shop.${type}`,
      role: "certificate" as const,
    }));
    const sum = "cat /etc/ssl/shop.* | cksum";
    await alpha(`${issue("alpha.lab.test")}; touch /etc/shop.conf`);
    const own = await bravo(`${issue("bravo.lab.test")}; ${sum}`);
    await prepare({ ...noNeeds, files: [...files, { path: "/etc/shop.conf", role: "configuration" }] });
    expect(await bravo(sum)).toBe(own);
    for (const host of [bravo, alpha]) await host(issue("alpha/CN=bravo"));
    await prepare({ ...noNeeds, files });
    expect(await bravo(sum)).toBe(await alpha(sum));
  });

  it("refuses an account that only the owner's name service knows", async () => {
    await installOffered(lab.host("alpha"), ["libnss-extrausers"]);
    await alpha(`echo 'domain users:x:20513:' >/var/lib/extrausers/group
    sed -i '/^group:/s/$/ extrausers/' /etc/nsswitch.conf; install -g 20513 /dev/null /etc/sales.conf`);
    await expectRefused(
      { ...noNeeds, files: [{ path: "/etc/sales.conf", role: "configuration" }] },
      /domain users comes from a directory/,
    );
  });
});

it("starts no job's unit for packages that are installed", async () => {
  const started = () => alpha("ls /var/lib/understudy/jobs/*/starts.json");
  const before = await started();
  const { installed } = await installOnServer(newRun(), participant("alpha"), ["pacemaker"]);
  expect(installed).toEqual({ pacemaker: (await packageOf("pacemaker")).version });
  expect(await started()).toBe(before);
});

it("refuses another release", async () => {
  await bravo("sed -i 's/^VERSION_ID=.*/VERSION_ID=99/' /etc/os-release; systemctl restart understudy-agent");
  await eventually("the new release", () => serverOf("bravo")?.report?.os.version === "99", 60);
  await expectRefused({}, /needs the same distribution, release and architecture/);
});
