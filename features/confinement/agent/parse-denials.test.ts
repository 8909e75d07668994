import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { newestDenials } from "@/features/confinement/agent/newest-denials";
import { parseAuditLog, parseJournal } from "@/features/confinement/agent/parse-denials";
import { exampleDenial } from "@/features/confinement/testing/example-denial";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}.txt`, import.meta.url), "utf8");

it("auditd's log gives what was blocked, with encoded names decoded", () => {
  expect(parseAuditLog(recorded("auditd"))).toMatchObject([
    { device: "drbd0", denial: { subject: "httpd_t", type: "var_t", path: "<b>工资 $(list).html" } },
    { denial: { permissions: ["name_connect"], port: 7071 } },
    { denial: { permissions: ["name_bind"], port: 7072, at: 1_798_723_208_196 } },
  ]);
});

it("a denial that a program's record only quotes is none", () => {
  expect(parseAuditLog(recorded("auditd").replace(/^/gm, "type=USER msg=audit(1.0:1): msg='"))).toEqual([]);
});

it("the journal's two records of a denial count once, and an inherited socket not at all", () => {
  const denials = parseJournal(recorded("journal-selinux")).map(({ denial }) => denial);
  expect(denials).toMatchObject([{ port: 7072 }, { port: 7072 }]);
  expect(newestDenials(denials)).toHaveLength(1);
});

it("AppArmor's denials have the profile and the whole path", () => {
  expect(newestDenials(parseJournal(recorded("journal-apparmor")).map(({ denial }) => denial))).toMatchObject(
    [{ module: "AppArmor", subject: "nginx", kind: "file", path: "/srv/shop visits.log" }],
  );
});

it("a flood of one program does not displace the denial of another", () => {
  const flood = Array.from({ length: 500 }, (_, port) => exampleDenial({ subject: "cupsd_t", port, at: 1 }));
  expect(newestDenials([...flood, exampleDenial()])).toContainEqual(exampleDenial());
});
