import { settingsOf } from "@/compiler/editing/disk-settings";
import { type Link, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { Site } from "@/features/storage/remote-site/server/site";
import { peersOf } from "@/features/storage/remote-site/server/site-peers";
import { writeTerms } from "@/features/storage/remote-site/server/terms";
import { noSettings, snapshotPackages } from "@/features/storage/snapshots/protocol";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { type DiskName, findMountedDisk } from "@/server/operations/steps/find-disk";
import { installOn, requireAllNodes } from "@/server/operations/steps/on-all-nodes";

/** Proves the way in both directions before it changes a cluster. The timer makes the first copy, which can take hours. */
export async function linkSites(
  run: OperationRun,
  request: RequestOf<"remote-site.link">,
  parts: ExecutorParts,
  hub: AgentHub,
): Promise<void> {
  const { id, everyMinutes, port } = request;
  if (request.standby.clusterId === request.clusterId) throw problemError({ code: "site.same-cluster" });
  const find = async ({ clusterId, resource }: DiskName) => {
    const found = await findMountedDisk(run, parts, { clusterId, resource });
    if (settingsOf(found.disk, remoteSiteJob))
      throw problemError({ code: "site.linked", params: { disk: resource } });
    return { clusterId, ...found, nodes: requireAllNodes(hub, found.definition) };
  };
  const [here, there] = [await find(request), await find(request.standby)];
  requireConfirmed(there.definition.name, request.confirmName);
  for (const {
    owner,
    disk: { resource },
  } of [here, there])
    await run.step(phrase("step.check-snapshots", { node: owner.name }), { node: owner.name }, () =>
      run.task(owner, "snapshot.check-settings", { resource, settings: noSettings }),
    );
  await installOn(run, [...here.nodes, ...there.nodes], [...snapshotPackages]);

  const siteAt = async (place: typeof here, role: Link["role"], other: typeof here) => {
    return new Site(run, parts, place, {
      id,
      term: id,
      role,
      everyMinutes,
      peerClusterId: other.clusterId,
      peers: await peersOf(run, other.definition, { id, port }),
    });
  };
  const [active, standby] = [await siteAt(here, "active", there), await siteAt(there, "standby", here)];
  const rollback = new Rollback();
  try {
    for (const site of [active, standby]) {
      rollback.add(() => site.deleteCopies());
      rollback.add(() => site.setRole(null));
    }
    await standby.admit(active);
    await active.admit(standby);
    await writeTerms(active, standby);
    await standby.setRole("standby");
    await active.setRole("active");
    await standby.turnServices("offline");
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}
