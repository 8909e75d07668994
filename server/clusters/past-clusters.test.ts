import { beforeAll, describe, expect, it } from "vitest";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

describe("a cluster that has ended", { timeout: 60_000 }, () => {
  const scene = consoleWithAgents();
  const { call, operate, joinCluster } = scene;
  let guest: string;
  let stranger: string;
  let id: string;
  let name: string;
  beforeAll(async () => {
    id = (await joinCluster()).clusterId;
    name = scene.tested.parts.clusters.require(id).definition.name;
    guest = await scene.tested.addPerson(scene.owner, "guest", {
      console: null,
      clusters: { [id]: "viewer" },
    });
    stranger = await scene.tested.addPerson(scene.owner, "stranger", { console: null, clusters: {} });
    await operate({ type: "cluster.release", clusterId: id });
    await eventually("released", () => scene.tested.parts.clusters.all().length === 0, 30);
  }, 120_000);

  const get = (path: string, as = scene.owner) => call(as, "GET", path);

  it("is listed with its end and its last revision, for those who could see it", async () => {
    for (const who of [scene.owner, guest]) {
      const listed = await eventually("listed", async () => {
        const { body } = await get("past-clusters", who);
        return body.length > 0 && body;
      });
      expect(listed).toMatchObject([{ id, name, ended: "released", endedBy: "admin" }]);
      const { body } = await get(`past-clusters/${id}`, who);
      expect(body.last.revision).toBe(1);
      expect(body.last.corosyncConf).toContain(`cluster_name: ${name}`);
      for (const part of ["history", "incidents"])
        expect((await get(`clusters/${id}/${part}`, who)).status).toBe(200);
    }
    expect((await get("past-clusters", stranger)).body).toEqual([]);
    expect((await get(`past-clusters/${id}`, stranger)).status).toBe(403);
  });

  it("leaves its name and its servers free, and no fence password", async () => {
    const { prisma } = scene.tested.parts.database;
    expect([await prisma.node.count(), await prisma.fenceDevice.count()]).toEqual([0, 0]);
    const { clusterId } = await joinCluster();
    expect(scene.tested.parts.clusters.require(clusterId).definition.name).toBe(name);
    expect((await get("past-clusters")).body).toHaveLength(1);
  });
});
