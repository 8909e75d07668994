import { expect, it } from "vitest";
import { hostedResource, hostingOf } from "@/protocol/hosting-of";

const powerSwitch = { type: "fence_ipmilan", parameters: {} };
const cloud = { type: "fence_understudy_cloud", parameters: { address_range: "203.0.113.0/24" } };

it("a cluster is on a LAN unless a feature recognises one of its fence devices", () => {
  expect(hostingOf([powerSwitch])).toMatchObject({ range: null, addressSeconds: 60, fenceSeconds: 120 });
  expect(hostingOf([powerSwitch, cloud])).toMatchObject({
    range: "203.0.113.0/24",
    addressSeconds: 200,
    fenceSeconds: 600,
    headStartSeconds: 15,
  });
});

it.each([
  ["ocf:heartbeat:IPaddr2", "ocf:understudy:cloud-address"],
  ["ocf:understudy:address", "ocf:understudy:cloud-address"],
  ["ocf:heartbeat:aws-vpc-move-ip", "ocf:heartbeat:aws-vpc-move-ip"],
  ["ocf:understudy:farm", "ocf:understudy:farm"],
])("a new %s stays as it is on a LAN, and is %s in a cloud", (type, hosted) => {
  const resource = { type, parameters: { ip: "203.0.113.5", mechanism: "shares" } };
  expect(hostedResource([powerSwitch], resource)).toBe(resource);
  expect(hostedResource([cloud], resource).type).toBe(hosted);
});
