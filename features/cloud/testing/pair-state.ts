import type { Stand } from "@/lab/stand/stand";
import { servedBy } from "@/lab/stand/web-page";
import type { ClusterState } from "@/protocol/console-state";

export type Condition = (cluster: ClusterState) => unknown;

export const waitForPair = ({ client }: Stand, what: string, isSo: Condition): Promise<ClusterState> =>
  client.waitForState(what, 240, ({ clusters }) => Object.values(clusters).find(isSo));

export const otherThan = (node: string | null | undefined): string => (node === "alpha" ? "bravo" : "alpha");

/** Waits until both nodes are up and the owner of Web answers at the address. */
export async function waitServed(stand: Stand, address: string): Promise<{ owner: string; standby: string }> {
  const { groups } = await waitForPair(
    stand,
    "Web online on two nodes",
    ({ nodes, groups }) =>
      groups.Web?.state === "online" && Object.values(nodes).every(({ state }) => state === "up"),
  );
  const owner = groups.Web?.owner ?? "";
  await servedBy(address, owner);
  return { owner, standby: otherThan(owner) };
}
