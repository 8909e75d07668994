import { expect, it } from "vitest";
import { HOUR_MS } from "@/common/time-units";
import { resourceDenials } from "@/features/confinement/model/resource-denials";
import type { Denial } from "@/features/confinement/protocol";
import { exampleDenial } from "@/features/confinement/testing/example-denial";

const NOW = 9 * HOUR_MS;
const resource = (name: string, type: string, parameters = {}, group = name) => ({
  [name]: { name, type, parameters, group, nodes: ["alpha"], since: NOW - 1000 },
});
const resources = {
  ...resource("Shop", "ocf:understudy:nginx"),
  ...resource("Check", "ocf:understudy:answer", {}, "Shop"),
  ...resource("Wiki", "systemd:httpd"),
  ...resource("Farm", "ocf:understudy:farm", { mechanism: "haproxy" }),
  ...resource("Copies", "ocf:linbit:drbd"),
};
const concerned = (denial: Partial<Denial>, ...failures: { resource: string; node: string; at: number }[]) =>
  resourceDenials(
    { resources, failures },
    { alpha: { at: NOW, denials: [exampleDenial({ at: NOW, ...denial })] }, bravo: null },
  ).map(({ resource, hasFailed }) => (hasFailed ? `${resource} failed` : resource));

it("a denial belongs to the service whose group failed on that node, for as long as the failure is listed", () => {
  expect(concerned({ at: HOUR_MS }, { resource: "Check", node: "alpha", at: HOUR_MS })).toEqual([
    "Shop failed",
  ]);
  expect(concerned({ subject: "drbd_t" }, { resource: "Copies:0", node: "alpha", at: NOW })).toEqual([
    "Copies failed",
  ]);
});

it("a failure on another node, or long after the denial, is not explained by it", () => {
  expect(concerned({}, { resource: "Shop", node: "bravo", at: NOW })).toEqual(["Shop", "Wiki"]);
  expect(concerned({ at: HOUR_MS }, { resource: "Shop", node: "alpha", at: NOW })).toEqual([]);
});

it("a running service has only its own denials since its start", () => {
  expect(concerned({ subject: "haproxy_t", program: "haproxy" })).toEqual(["Farm"]);
  expect(concerned({ subject: "cupsd_t", program: "cupsd" })).toEqual([]);
  expect(concerned({ at: NOW - 2000 })).toEqual([]);
});
