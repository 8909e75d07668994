import { expect, it } from "vitest";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { putConfBack } from "@/server/operations/steps/put-conf-back";
import { alpha, confOf, runWith } from "@/server/operations/testing/operation-scene";

const corosyncConf = confOf(sampleDefinition);

/** Beta has another file, and is not connected to alpha. Returns the servers that reread theirs. */
async function putBack(isAlphaKnown: boolean): Promise<string[]> {
  const reloads: string[] = [];
  const runTask = async (server: string, type: string) => {
    const own = sampleDefinition.nodes.find(({ serverId }) => serverId === server);
    const others = sampleDefinition.nodes.filter(
      (node) => node !== own && (server === ALPHA || isAlphaKnown),
    );
    const peers = others.map(({ nodeId }) => ({ nodeId, connected: false, active: false }));
    const localAddress = sampleDefinition.networks[0]?.interfaces.find(
      ({ node }) => node === own?.name,
    )?.address;
    if (type === "cluster.read-configuration") return { corosyncConf: server === ALPHA ? corosyncConf : "" };
    if (type === "cluster.read-links") return { links: [{ link: 0, localAddress, peers }] };
    if (type === "cluster.reload-corosync") reloads.push(server);
    return {};
  };
  await putConfBack(runWith(runTask), sampleDefinition, alpha);
  return reloads;
}

it("a node that missed Add Node gets the list of nodes, and rereads it by itself (L5)", async () => {
  expect(await putBack(false)).toContain(BETA);
});

it("nothing is changed while nodes that know each other are not connected", async () => {
  await expect(putBack(true)).rejects.toThrow(/would lose all connections/);
});
