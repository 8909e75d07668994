import { expect, it } from "vitest";
import { parseInterfaces } from "@/agent/host/interfaces";
import { recorded } from "@/agent/testing/files";

it("reads how adapters are stacked, and which address expires", () => {
  const found = parseInterfaces(recorded("host/ip-addr-stacked.json"));
  expect(Object.fromEntries(found.map((each) => [each.name, each]))).toMatchObject({
    port0: { memberOf: "br0" },
    br0: { addresses: [{ address: "192.0.2.11", dynamic: true }] },
    macvlan0: { parent: "br0", addresses: [expect.not.objectContaining({ dynamic: true })] },
  });
});
