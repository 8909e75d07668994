import { expect, it } from "vitest";
import { followAddresses } from "@/features/storage/replicated-disks/compiler/follow-addresses";

const copies = [
  { hostname: "alpha", device: "/dev/sdb", address: "192.0.2.1" },
  { hostname: "beta", device: "/dev/sdb", address: "192.0.2.2" },
];

function addressesWith(own: string, other: string, noted: string | null, otherName = "beta.example") {
  const nodes = [
    { name: "one", addresses: { Public: "203.0.113.1", Private: own } },
    { name: otherName, addresses: { Public: "203.0.113.2", Private: other } },
  ];
  return followAddresses(copies, "alpha", { node: "one", nodes }, noted)?.copies.map(
    ({ address }) => address,
  );
}

it("a node that missed a change of addresses catches up (L5)", () => {
  expect(addressesWith("192.0.2.1", "192.0.2.9", null)).toEqual(["192.0.2.1", "192.0.2.9"]);
  expect(addressesWith("198.51.100.1", "198.51.100.2", "Private")).toEqual(["198.51.100.1", "198.51.100.2"]);
});

it("neither a network outside the cluster nor an evicted peer's address is replaced", () => {
  expect(addressesWith("198.51.100.1", "198.51.100.2", "Removed")).toBeUndefined();
  expect(addressesWith("192.0.2.1", "192.0.2.3", "Private", "gamma")).toEqual(["192.0.2.1", "192.0.2.2"]);
});
