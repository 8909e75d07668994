import { expect, it } from "vitest";
import { isOfSystem, resourceRunning } from "@/features/cures/agent/guards";
import { parseUnit } from "@/features/cures/agent/units";

const unit = (id: string, before = "") => parseUnit(`Id=${id}\nNames=${id}\nBefore=${before}`);

it.each(["ssh.socket", "wg-quick@wg0.service", "corosync-qnetd.service", "iscsid.service", "var.mount"])(
  "%s is of the system",
  (id) => expect(isOfSystem(unit(id))).toBe(true),
);

it("an unknown service is of the system only if the network or the boot waits for it", () => {
  expect(isOfSystem(unit("tunnel.service", "network.target"))).toBe(true);
  expect(isOfSystem(unit("tunnel.service", "multi-user.target shutdown.target"))).toBe(false);
});

it.each([
  ["shop.service", 'class="systemd" type="shop"', ""],
  ["redis.service", 'class="service" type="redis.service"', ""],
  ["apache2.service", 'class="ocf" type="apache"', ""],
  ["nfs-server.service", 'class="ocf" type="nfsserver"', ""],
  ["postgresql@15-main.service", 'class="ocf" type="pgsql"', ""],
  ["mariadb.service", 'class="ocf" type="database"', 'name="engine" value="mariadb"'],
  ["shop.service", 'class="ocf" type="program"', 'name="start" value="/bin/systemctl start shop"'],
])("the cluster runs %s as %s", (name, type, pair) => {
  const cib = `<cib><primitive id="It" ${type}><instance_attributes><nvpair ${pair}/></instance_attributes></primitive></cib>`;
  expect(resourceRunning(cib, [name])).toBe("It");
  expect(resourceRunning(cib, ["nginx.service"])).toBeUndefined();
});
