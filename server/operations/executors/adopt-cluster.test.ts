import { expect, it } from "vitest";
import { foundPair } from "@/compiler/adopt/testing/found-pair";
import type { TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { ALPHA, sampleHost } from "@/server/clusters/sample-reports";
import type { DefinitionBook } from "@/server/operations/engine/definition-book";
import { adoptCluster } from "@/server/operations/executors/adopt-cluster";
import { runWith } from "@/server/operations/testing/operation-scene";

/** Adopts a cluster with this name in corosync.conf. Answers its definition, and which tasks the agents had. */
async function adopted(found: string | null, taken: string[], name?: string) {
  const { corosyncConf, cib, servers } = foundPair(found);
  const tasks = new Set<TaskType>();
  const runTask = async (serverId: string, type: TaskType) => {
    tasks.add(type);
    const server = servers.find((each) => each.serverId === serverId);
    if (type === "host.report") return { ...sampleHost(1), ...server };
    return type === "cib.read" ? { xml: cib, epoch: "0.1.0" } : { corosyncConf, authkeyFingerprint: "same" };
  };
  const made: Definition[] = [];
  const create: DefinitionBook["create"] = async ({ definition }) => void made.push(definition);
  const serverIds = servers.map(({ serverId }) => serverId);
  const request = { id: ALPHA, type: "cluster.adopt" as const, serverIds, name };
  await adoptCluster(runWith(runTask), request, {
    definitions: { create } as DefinitionBook,
    participant: (serverId) => ({ name: serverId, serverId }),
    clusterMade: () => {},
    clusterNames: () => taken,
  });
  return { definition: made[0], tasks: [...tasks].sort() };
}

it("a cluster whose name is taken is adopted under another one, and nothing is written on its nodes", async () => {
  const { definition, tasks } = await adopted("hacluster", ["hacluster"], "berlin");
  expect(definition?.name).toBe("berlin");
  expect(definition?.foreignCorosyncConf).toBe(foundPair("hacluster").corosyncConf);
  expect(tasks).toEqual(["cib.read", "cluster.read-configuration", "host.report"]);
});

it("a client that sends no name gets the found one, or a free one", async () => {
  expect((await adopted("hacluster", [])).definition?.name).toBe("hacluster");
  expect((await adopted("hacluster", ["hacluster"])).definition?.name).toBe("hacluster-2");
  expect((await adopted(null, [])).definition?.name).toBe("cluster");
});
