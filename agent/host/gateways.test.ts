import { expect, it } from "vitest";
import { parseGateways } from "@/agent/host/gateways";
import { recorded } from "@/agent/testing/files";

it("default gateways are reported once each, also from routes with several; gateways that other hosts cannot use are not", () => {
  expect(parseGateways(recorded("host/ip-route-default.json"))).toEqual([
    "10.99.0.1",
    "10.99.0.2",
    "10.99.0.3",
  ]);
  expect(parseGateways(recorded("host/ip-route-default-6.json"))).toEqual(["fd99::1"]);
  for (const none of ["", "[]\n"]) expect(parseGateways(none)).toEqual([]);
});
