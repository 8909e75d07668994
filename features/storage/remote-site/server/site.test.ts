import { expect, it } from "vitest";
import { mountResource } from "@/compiler/editing/cluster-disks";
import { withDiskSettings } from "@/compiler/editing/disk-settings";
import { withMember } from "@/compiler/editing/edit-groups";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { Site } from "@/features/storage/remote-site/server/site";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";

const [NEAR, FAR, LINK] = [crypto.randomUUID(), crypto.randomUUID(), crypto.randomUUID()];
const mount = mountResource("Web", { device: "/dev/Web/data", mountPoint: "/srv/web", fileSystem: "ext4" });
const withDisk = withMember(sampleDefinition, "Web", resourceDefinitionSchema.parse(mount));

const load = async (clusterId: string) => ({
  definition: withDiskSettings(withDisk, "Web-Files", remoteSiteJob, {
    id: LINK,
    term: LINK,
    role: clusterId === NEAR ? "standby" : "active",
    peerClusterId: clusterId === NEAR ? FAR : NEAR,
    everyMinutes: 15,
    peers: [],
  }),
});

/** Each look at the other cluster gets the next state. The last one stays. */
async function findPeer(...states: object[]) {
  const stateOf = () => (states.length > 1 ? states.shift() : states[0]) as never;
  const parts = { definitions: { load }, stateOf };
  const run = new OperationRun(LINK, "root", {} as never, () => {});
  const site = await Site.find(run, parts as never, { clusterId: NEAR, resource: "Web-Files" });
  return { peer: await site.peer(), steps: run.steps };
}

it("does not take a site for lost while its view is overdue for a moment (L3)", async () => {
  const { peer } = await findPeer(...Array(6).fill({ seenBy: null }), { seenBy: "alpha" });
  expect(peer?.link.role).toBe("active");
});

it("finds no other end in a cluster that is stopped, and its warning says why", async () => {
  expect(await findPeer({ seenBy: null, state: "down" })).toMatchObject({
    peer: null,
    steps: [{ state: "warning", finding: { code: "site.peer-silent" } }],
  });
});
