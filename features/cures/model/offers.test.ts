import { expect, it } from "vitest";
import { offersFor } from "@/features/cures/model/offers";
import { phrase } from "@/protocol/phrase";

const servers = ["alpha", "bravo"].map((name) => ({ name, serverId: `id-${name}` }));

it("the same cure on two nodes is one button", () => {
  const findings = [
    phrase("application.starts-at-boot", { unit: "nginx", node: "alpha" }),
    phrase("application.already-runs", { unit: "nginx", node: "bravo" }),
  ];
  expect(offersFor(findings, servers)).toMatchObject([
    { label: "stop-unit", subject: "nginx", targets: servers },
  ]);
});

it("a finding without a node is about the given server", () => {
  const finding = phrase("protection.own-address", { service: "nginx", address: "192.0.2.1", port: 80 });
  expect(offersFor([finding], servers)).toEqual([]);
  expect(offersFor([finding, finding], servers, servers[1])[0]?.targets).toEqual([
    { ...servers[1], cure: { kind: "listen", port: 80, address: null } },
  ]);
});

it("an unknown node, a bad unit and a finding of an earlier release get no button", () => {
  const findings = [
    phrase("application.already-runs", { unit: "nginx", node: "zulu" }),
    phrase("application.already-runs", { unit: "--all", node: "alpha" }),
    phrase("check.names.remedy"),
  ];
  expect(offersFor(findings, servers, servers[0])).toEqual([]);
});
