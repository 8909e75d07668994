import { expect, it, onTestFinished } from "vitest";
import { writeSite } from "@/features/confinement/testing/web-site";
import { diskTiming } from "@/lab/stand/disk-cluster";
import { makeCluster, openStand } from "@/lab/stand/stand";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

const LOCAL = "/etc/apparmor.d/local/usr.sbin.nginx";
const PROFILE = `profile nginx /usr/sbin/nginx flags=(attach_disconnected) {
  capability, network, signal, unix,
  /{dev,etc,proc,run,sys,tmp,usr,var}/** rwmk,
  include if exists "${LOCAL}"
}
`;

it("a file that AppArmor denies is reported at the failed resource, with a rule that cures it", async () => {
  const stand = await openStand({
    name: `apparmor-${process.pid}`,
    servers: 1,
    kernel: "uml",
    security: "apparmor",
  });
  onTestFinished(() => stand.close());
  const { lab, client } = stand;
  const [alpha, address] = [lab.host("alpha"), groupAddress(lab)];
  const reload = () => alpha.run(["systemctl", "reload", "apparmor"]);
  await alpha.writeFile("/etc/apparmor.d/usr.sbin.nginx", PROFILE);
  await reload();
  await writeSite([alpha], "/var/www/html", 'access_log "/srv/shop visits.log";');
  const { id: clusterId } = await makeCluster(stand, { name: "one", hosts: ["alpha"], timing: diskTiming });
  await expect(
    client.operate({ type: "group.create", clusterId, group: webGroup(address, true) }),
  ).rejects.toThrow();

  const item = await client.waitForState("the denial is listed", 90, ({ clusters }) =>
    clusters[clusterId]?.attention.find(({ id }) => id === "access-denied:Web-Server"),
  );
  expect(item.phrase.fallback).toBe(
    "AppArmor blocked Web-Server on alpha. This may have caused the failure.",
  );
  const { denials } = await client.call("listDenials", { params: { id: clusterId } });
  const rules = denials.flatMap(({ cure }) => cure.lines);
  expect(rules).toEqual(['"/srv/shop visits.log" w,']);

  await alpha.writeFile(LOCAL, `${rules.join("\n")}\n`);
  await reload();
  await client.operate({ type: "group.bring-online", clusterId, group: "Web" });
  expect(await fetchPage(address)).toBe("served by alpha");
}, 600_000);
