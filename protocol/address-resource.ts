/** An address of a group. Without `subnet`, IPaddr2 takes the prefix of the adapter's network. */
export function addressResource(name: string, ip: string, subnet = "") {
  const prefix = subnet.split("/")[1];
  const parameters: Record<string, string> = prefix ? { ip, cidr_netmask: prefix } : { ip };
  return { name, type: "ocf:heartbeat:IPaddr2", parameters };
}
