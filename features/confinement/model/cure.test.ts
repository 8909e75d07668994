import { expect, it } from "vitest";
import { cureOf } from "@/features/confinement/model/cure";
import type { Denial } from "@/features/confinement/protocol";
import { exampleDenial } from "@/features/confinement/testing/example-denial";

const linesOf = (changes: Partial<Denial>) => cureOf(exampleDenial(changes)).lines;
const connects = { kind: "tcp_socket", permissions: ["name_connect"], port: 5432, type: "postgresql_port_t" };

it("a denied connection gets the narrowest boolean of its service", () => {
  expect(linesOf({ ...connects, subject: "haproxy_t" })).toEqual(["setsebool -P haproxy_connect_any on"]);
  expect(linesOf(connects)).toEqual(["setsebool -P httpd_can_network_connect_db on"]);
  expect(linesOf({ ...connects, subject: "drbd_t" })).toEqual([]);
});

it("the port of another service is named as such", () => {
  expect(cureOf(exampleDenial({ ...connects, permissions: ["name_bind"] })).advice.code).toBe(
    "cure.port-of-other",
  );
});

it("a whole disk is labelled for reading, but never for a web server's writing", () => {
  const mountPoint = "/srv/shop.example";
  expect(linesOf({ mountPoint })).toEqual([
    "semanage fcontext -a -t httpd_sys_content_t '/srv/shop\\.example(/.*)?'",
    "restorecon -R /srv/shop.example",
  ]);
  expect(linesOf({ mountPoint, permissions: ["write"] })[0]).toContain("httpd_sys_rw_content_t 'FOLDER");
});

it("a file of the system is not given to the service", () => {
  expect(linesOf({ type: "shadow_t", path: "/etc/shadow" })).toEqual(["restorecon -v /etc/shadow"]);
});

it.each(["/srv/**", '/srv/a" r, "/b', "/srv/$(id)", "/srv/cut…", "-R"])(
  "the path %s reaches no command and no rule",
  (path) => {
    expect(linesOf({ type: "user_home_t", path })).toEqual(["restorecon -v FILE"]);
    expect(linesOf({ module: "AppArmor", permissions: ["r"], path })).toEqual([]);
  },
);
