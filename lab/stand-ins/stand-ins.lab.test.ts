import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { BUILD_SECONDS } from "@/lab/stage";
import { until } from "@/lab/stand/until";
import { ADVISORY, offerRpmUpdates } from "@/lab/stand-ins/offer-rpm-updates";
import { standIns } from "@/lab/suite";

const AGENTS = "/usr/lib/ocf/resource.d/heartbeat";
const COROSYNC_CONF = `totem {
  version: 2
  cluster_name: lab
}
quorum {
  provider: corosync_votequorum
}
nodelist {
  node {
    nodeid: 1
    name: bravo
    ring0_addr: bravo
  }
}
`;
const claims = {
  el: { like: "rhel centos fedora", tools: ["dnf", "rpm"], open: "firewall-cmd --add-service=http" },
  suse: { like: "suse opensuse", tools: ["rpm", "zypper"], open: "firewall-cmd --add-service=http" },
  ubuntu: { like: "debian", tools: ["apt-get", "dpkg"], open: "ufw allow 80/tcp" },
};
const rpmCommands = {
  el: {
    enable: "dnf config-manager --set-enabled highavailability",
    advisories: "dnf updateinfo list --security",
    patch: "dnf --assumeyes upgrade --security",
    updates: "dnf list --upgrades",
    needsRestart: "dnf needs-restarting --reboothint",
  },
  suse: {
    enable: "zypper modifyrepo --enable sle-ha",
    advisories: "zypper list-patches --category security",
    patch: "zypper --non-interactive patch --category security",
    updates: "zypper list-updates",
    needsRestart: "zypper needs-rebooting",
  },
};

const run = (host: LabHost, line: string) => host.run(line.split(" "), { timeoutMs: 120_000 });
const has = async (host: LabHost, path: string) => (await host.exec(["test", "-e", path])).code === 0;

describe.each(standIns)("the stand-in %s", (suite) => {
  let lab: Lab;
  let node: LabHost;
  let bare: LabHost;
  beforeAll(async () => {
    lab = await openLab({ name: `${suite}-${process.pid}`, suite, servers: 2, clusterPackages: ["alpha"] });
    [node, bare] = [lab.host("alpha"), lab.host("bravo")];
  }, BUILD_SECONDS * 1000);
  afterAll(() => lab?.down());

  it("calls itself a stand-in and has only its family's package tools", async () => {
    for (const host of lab.hosts) {
      const release = await run(host, "cat /etc/os-release");
      expect(release).toMatch(/^PRETTY_NAME=.*stand-in/m);
      expect(release).toContain(`ID_LIKE="${claims[suite].like}"`);
      const programs = await run(host, "ls /usr/bin");
      expect(programs.match(/^(apt-get|dpkg|dnf|rpm|zypper)$/gm)).toEqual(claims[suite].tools);
    }
  });

  it("has Node and working agents where the cluster's packages are installed", async () => {
    expect(await run(node, "node --version")).toMatch(suite === "ubuntu" ? /^v12\./ : /^v18\./);
    for (const agent of ["ocf:heartbeat:nginx", "stonith:fence_ipmilan", "stonith:fence_lab"])
      expect(await run(node, `crm_resource --show-metadata ${agent}`)).toContain("<parameter ");
    expect(await has(bare, "/usr/sbin/pacemakerd")).toBe(false);
  });

  it("serves a client only after its firewall opens the port", async () => {
    await node.writeFile("/var/www/html/index.html", "served");
    await run(node, "systemctl start nginx");
    const ask = "curl --silent --connect-timeout 2 http://alpha/";
    expect(await run(node, ask)).toBe("served");
    await expect(run(bare, ask)).rejects.toThrow(/ended with (7|28)/);
    await run(node, claims[suite].open);
    expect(await run(bare, ask)).toBe("served");
  });

  if (suite === "ubuntu") {
    it("offers its agents only as -base and -extra", async () => {
      await expect(installOffered(bare, ["resource-agents"])).rejects.toThrow(
        /no installation candidate|Unable to locate/,
      );
      await installOffered(bare, ["pacemaker-cli-utils", "fence-agents-base"]);
      const agents = [
        `${AGENTS}/IPaddr2`,
        "/usr/sbin/fence_ipmilan",
        `${AGENTS}/nginx`,
        "/usr/sbin/fence_apc",
      ];
      const present = () => Promise.all(agents.map((path) => has(bare, path)));
      expect(await present()).toEqual([true, true, false, false]);
      await installOffered(bare, ["resource-agents-extra", "fence-agents-extra"]);
      expect(await present()).toEqual([true, true, true, true]);
      await run(node, "apt-get check");
    });
    return;
  }
  const commands = rpmCommands[suite];

  it("installs the cluster's packages only after their repository is enabled", async () => {
    await installOffered(bare, ["nodejs", "nginx"]);
    await expect(installOffered(bare, ["pacemaker"])).rejects.toThrow(/No match|No provider/);
    await run(bare, commands.enable);
    await installOffered(bare, ["pacemaker", "fence-agents-all", "corosync-qnetd", "sbd"]);
    expect(await has(bare, "/etc/corosync/corosync.conf")).toBe(false);
    expect(await has(bare, `${AGENTS}/anything`)).toBe(suite === "suse");
    for (const unit of ["corosync", "corosync-qnetd", "pacemaker", "sbd"]) {
      expect(await run(bare, `systemctl show --property=EnvironmentFiles ${unit}`)).toContain(
        `/etc/sysconfig/${unit}`,
      );
      expect(await has(bare, `/etc/sysconfig/${unit}`)).toBe(true);
    }
  });

  if (suite === "el")
    it("runs a Pacemaker with EL's paths and options", async () => {
      await bare.writeFile("/etc/corosync/corosync.conf", COROSYNC_CONF);
      await run(bare, "systemctl start pacemaker");
      await until("bravo is online", 90, async () =>
        (await run(bare, "crm_mon -1")).includes("Online: [ bravo ]"),
      );
      expect(await run(bare, "ps -o args -u hacluster")).toContain(
        "/usr/libexec/pacemaker/pacemaker-controld",
      );
      expect(await run(bare, "pacemakerd --features")).toContain("compat-2.0");
      expect(await run(bare, "cibadmin --empty")).toContain('name="resource-stickiness" value="1"');
    });

  it("tells an update with a security advisory from another", async () => {
    await offerRpmUpdates(node, { security: ["nginx"], other: ["corosync"] });
    expect(await run(node, commands.advisories)).toContain(ADVISORY);
    await run(node, commands.patch);
    expect(await run(node, "rpm --query nginx corosync")).toMatch(/^nginx-[\d.]+-2\..*\ncorosync-[\d.]+-1\./);
    expect(await run(node, commands.updates)).toContain("corosync");
    expect(await run(node, commands.needsRestart)).toMatch(/Reboot .*not .*necessary/);
  });
});
