import type { LabHost } from "@/lab/host";
import { isInSubnet, prefixOf } from "@/protocol/subnet";

/** Most clouds, Alibaba Cloud, AWS over IPv6. */
const metadataAddresses = ["169.254.169.254", "100.100.100.200", "fd00:ec2::254"];

/** Throws if a host could reach the metadata service of a cloud. Reads its routing tables, and sends no packet. */
export async function requireNoMetadataRoute(host: LabHost): Promise<void> {
  for (const address of metadataAddresses) {
    const [family, all, bits] = address.includes(":") ? ["-6", "::/0", 128] : ["-4", "0.0.0.0/0", 32];
    const routes: { dst: string; type?: string }[] = JSON.parse(
      await host.run(["ip", family, "-json", "route", "show", "table", "all"]),
    );
    const [best] = routes
      .map(({ dst, type }) => ({
        type,
        to: dst === "default" ? all : dst.includes("/") ? dst : `${dst}/${bits}`,
      }))
      .filter(({ to }) => isInSubnet(address, to))
      .sort((a, b) => prefixOf(b.to) - prefixOf(a.to));
    if (best && best.type !== "unreachable")
      throw new Error(`${host.name} has a route to ${address}: ${best.to}`);
  }
}
