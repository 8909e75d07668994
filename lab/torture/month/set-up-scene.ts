import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { Scene } from "@/lab/torture/month/scene";
import type { Subject } from "@/lab/torture/month/subjects/subject";

/** Returns the id of a new cluster with the wizard's defaults. */
export const makePair = async (stand: Stand, { timing }: Subject, hosts: string[]): Promise<string> =>
  (await makeCluster(stand, { name: "month", hosts, timing, isLikeWizard: true })).id;

/** A pair with the subject's application on alpha, and a client that has begun to write. */
export async function setUpScene(stand: Stand, subject: Subject, say: Scene["say"]): Promise<Scene> {
  const { lab, client } = stand;
  const { servers } = subject;
  await lab.addSpareNetwork();
  await Promise.all(lab.hosts.map((host) => subject.prepare(host)));
  await joinServers(
    client,
    servers.map((name) => lab.host(name)),
  );
  const clusterId = await makePair(stand, subject, servers.slice(0, 2));
  const scene = new Scene({ stand, clusterId, address: groupAddress(lab), servers }, subject, say);
  await subject.create(scene.place, lab.host("alpha"), true);
  scene.otherSite = (await subject.addSite?.(scene.place)) ?? null;
  scene.ledger.start();
  return scene;
}
