import { expect, it } from "vitest";
import { matcher, overlap, requireOrdinaryFolder } from "@/features/storage/synced-folders/compiler/paths";

it.each([
  ["*.log", "a/b/.old.log", true],
  ["*.log", "catalog", false],
  ["cache/", "app/cache", true],
  ["/cache", "app/cache", false],
  ["app/*", "app/x", true],
  ["app/*", "other/app/x", false],
  ["a[1](^$)+", "a[1](^$)+", true],
])("the exclude %s matches %s: %s", (pattern, path, matches) => {
  expect(matcher([pattern])(path)).toBe(matches);
});

it("folders overlap only if one lies within the other", () => {
  expect(["/srv", "/srv/www", "/srv/www/a", "/srv/www2"].map((path) => overlap(path, "/srv/www"))).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

it("refuses a node's own folders, but not an application's configuration", () => {
  for (const path of ["/etc", "/var", "/root", "/proc/1"])
    expect(() => requireOrdinaryFolder(path)).toThrow("needs its own");
  expect(() => requireOrdinaryFolder("/etc/nginx")).not.toThrow();
});

it("a folder of an RPM system is refused, unless an earlier release has set it up", () => {
  expect(() => requireOrdinaryFolder("/etc/sysconfig/shop")).toThrow("needs its own");
  expect(() => requireOrdinaryFolder("/etc/sysconfig/shop", { isSetUp: true })).not.toThrow();
  expect(() => requireOrdinaryFolder("/etc", { isSetUp: true })).toThrow("needs its own");
});
