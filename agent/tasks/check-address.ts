import { z } from "zod";
import { otherOwnerOf } from "@/agent/host/arp-probe";
import { readInterfaces } from "@/agent/host/interfaces";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { isInSubnet, isSameAddress } from "@/protocol/subnet";

const neighboursSchema = z.array(
  z.object({ dst: z.string(), lladdr: z.string().optional(), state: z.array(z.string()).default([]) }),
);

/** `ip -json neigh show to ADDRESS dev ADAPTER`: the MAC address behind an address that was just asked for. */
export function parseNeighbour(json: string, address: string): string | null {
  const neighbours = neighboursSchema.parse(JSON.parse(json || "[]"));
  const found = neighbours.find(
    ({ dst, state }) =>
      isSameAddress(dst, address) && !state.includes("FAILED") && !state.includes("INCOMPLETE"),
  );
  return found?.lladdr ?? null;
}

/**
 * The networks of Alibaba and Tencent Cloud answer ARP themselves, which proves no machine. These MAC addresses are from
 * published ARP tables, not from the providers' manuals.
 */
const ofMachine = (mac: string | null) =>
  mac === "ee:ff:ff:ff:ff:ff" || mac?.startsWith("fe:ee:") ? null : mac;

export const checkAddress: Executor<"address.check"> = async ({ address, adapter }) => {
  const interfaces = await readInterfaces();
  const own = interfaces.find(({ addresses }) =>
    addresses.some((one) => isSameAddress(one.address, address)),
  );
  // If another machine has the address as well, name that one.
  if (own) return { taken: true, by: ofMachine(await otherOwnerOf(address, own.name)) ?? own.mac };
  // An old entry may be of a machine that has left the network.
  await runCommand("ip", ["neigh", "flush", "to", address, "dev", adapter], { accept: "any" });
  const ping = await runCommand("ping", ["-c1", "-W1", "-I", adapter, address], { accept: [0, 1, 2] });
  const { stdout } = await runCommand("ip", ["-json", "neigh", "show", "to", address, "dev", adapter]);
  // No entry for an address of the adapter's subnet: the kernel never asked, because a firewall dropped the outgoing ping.
  const neverAsked =
    !stdout.includes('"dst"') &&
    interfaces
      .find(({ name }) => name === adapter)
      ?.addresses.some((one) => isInSubnet(address, `${one.address}/${one.prefix}`));
  const by = ofMachine(
    neverAsked ? await otherOwnerOf(address, adapter) : parseNeighbour(stdout.trim(), address),
  );
  return { taken: ping.exitCode === 0 || by !== null, by };
};
