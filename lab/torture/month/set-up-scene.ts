import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { Scene } from "@/lab/torture/month/scene";
import type { Subject } from "@/lab/torture/month/subjects/subject";

/** A pair with the wizard's defaults, and the subject's application on alpha. */
export async function setUpScene(stand: Stand, subject: Subject, say: Scene["say"]): Promise<Scene> {
  const { lab, client } = stand;
  const { servers, timing } = subject;
  await lab.addSpareNetwork();
  await Promise.all(lab.hosts.map((host) => subject.prepare(host)));
  await joinServers(
    client,
    servers.map((name) => lab.host(name)),
  );
  const { id: clusterId } = await makeCluster(stand, {
    name: "month",
    hosts: servers.slice(0, 2),
    timing,
    isLikeWizard: true,
  });
  const scene = new Scene({ stand, clusterId, address: groupAddress(lab), servers }, subject, say);
  await subject.create(scene.place, lab.host("alpha"), true);
  scene.otherSite = (await subject.addSite?.(scene.place)) ?? null;
  return scene;
}
