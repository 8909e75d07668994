import { expect, it } from "vitest";
import { claimsOf } from "@/protocol/resource-claims";
import { proposedPort } from "@/protocol/service-port";
import { UNIT_AGENT } from "@/protocol/unit-resource";

const nginx = { type: UNIT_AGENT, parameters: { unit: "nginx.service" } };

it("a unit that our resource agent runs has its usual port, and no second resource may run it", () => {
  expect(proposedPort([nginx])).toBe(80);
  expect(claimsOf(nginx.type, nginx.parameters)).toEqual(claimsOf("systemd:nginx", {}));
});
