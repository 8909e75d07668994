import type { HostInterface } from "@/protocol/host-report";

/** A working adapter with addresses in /24 subnets, as a host reports it. */
export const sampleAdapter = (name: string, ...addresses: string[]): HostInterface => ({
  name,
  mac: null,
  mtu: 1500,
  up: true,
  carrier: true,
  loopback: false,
  addresses: addresses.map((address) => ({
    family: "ipv4",
    address,
    prefix: 24,
    secondary: false,
    linkLocal: false,
  })),
});
