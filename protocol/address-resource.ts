import { isIPv6Form } from "@/protocol/subnet";

export const FAST_ADDRESS_AGENT = "ocf:understudy:address";

/** An address of a group. Without `subnet`, IPaddr2 takes the prefix of the adapter's network. */
export function addressResource(name: string, ip: string, subnet = "") {
  const prefix = subnet.split("/")[1];
  const parameters: Record<string, string> = prefix ? { ip, cidr_netmask: prefix } : { ip };
  return { name, type: "ocf:heartbeat:IPaddr2", parameters };
}

/** IPaddr2 starts about 50 programs per action, which clients wait for. The faster agent has no IPv6. */
export const fastAddressResource: typeof addressResource = (name, ip, subnet) =>
  isIPv6Form(ip) ? addressResource(name, ip, subnet) : { name, type: FAST_ADDRESS_AGENT, parameters: { ip } };
