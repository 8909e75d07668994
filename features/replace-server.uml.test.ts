// Runs alone: each host runs three applications on one processor, and their monitors time out beside another lab.
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { LabHost } from "@/lab/lab";
import { makeDiskCluster, makeVolumes } from "@/lab/stand/disk-cluster";
import { joinServer } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import type { Stand } from "@/lab/stand/stand";
import {
  FOLDER,
  groups,
  MOUNT_POINT,
  makeApplications,
  makeWebGroup,
  ownerOf,
  prepareServers,
  type Scene,
  waitAllProtected,
} from "@/released/applications";

let stand: Stand;
let screen: StorageScreen;
let scene: Scene;

setDiskScene(
  "replace",
  {},
  (made) => {
    ({ stand, screen } = made);
    scene = { lab: stand.lab, client: stand.client, clusterId: made.clusterId };
  },
  async (parts, name) => {
    await prepareServers(parts.lab);
    return makeDiskCluster(parts, name);
  },
);

const open = (path = "") => screen.page.goto(`${stand.console.url}/clusters/${scene.clusterId}${path}`);
const sql = (host: LabHost, input: string) =>
  host.run(["runuser", "-u", "postgres", "--", "psql", "-XqAt", "-vON_ERROR_STOP=1", "shop"], { input });

async function allServeOn({ name }: LabHost): Promise<void> {
  await stand.client.waitForState(`all applications are online on ${name}`, 300, ({ clusters }) =>
    Object.values(groups).every((each) => {
      const group = clusters[scene.clusterId]?.groups[each];
      return group?.state === "online" && group.owner === name;
    }),
  );
}

it("a dead node is replaced from the screen, and then takes over its disk, database and folder (L5)", async () => {
  const { lab, client, clusterId } = scene;
  const [dead, survivor] = [lab.host("alpha"), lab.host("bravo")];
  // A fenced node stays off, like a dead server.
  await dead.run(["crm_attribute", "--name", "stonith-action", "--update", "off"]);
  await client.operate({ type: "cluster.take-over-changes", clusterId });
  await makeWebGroup(scene);
  await makeApplications(scene);
  expect(await ownerOf(scene, groups.database)).toBe(dead.name);

  await dead.crash();
  await allServeOn(survivor);
  await sql(survivor, "insert into orders values (7)");
  for (const folder of [MOUNT_POINT, FOLDER])
    await survivor.run(["dd", `of=${folder}/meanwhile`, "conv=fsync"], { input: "written alone" });

  const known = Object.keys((await client.state()).servers);
  await startAsNewMachine(dead);
  await dead.run(["systemctl", "enable", "--now", "ssh"], { timeoutMs: 180_000 });
  await makeVolumes(dead, { fresh: 128 });
  await joinServer(client, dead);
  await client.waitForState("the new server reports", 60, ({ servers }) =>
    Object.values(servers).some(({ id, report }) => !known.includes(id) && report),
  );
  await open("/nodes/alpha");
  await chooseCommand(screen.page, "Action", /Replace Server/);
  await screen.dialog.getByLabel(/Type alpha/).fill("alpha");
  await screen.commit("Replace Server");

  await open();
  await screen.shows("alpha has no working disk", "replaced-server");
  await screen.press("Replace Failed Disk…");
  await screen.dialog
    .getByLabel("Disk or free space on alpha")
    .selectOption({ label: "lab-fresh (128 MiB)" });
  await screen.commit("Replace Disk");
  await screen.press("Add Standby…");
  await screen.commit("Add Standby");
  await waitAllProtected(scene);

  await survivor.crash();
  await allServeOn(dead);
  expect(await sql(dead, "select id from orders")).toBe("7\n");
  for (const folder of [MOUNT_POINT, FOLDER])
    expect(await dead.run(["cat", `${folder}/meanwhile`])).toBe("written alone");
}, 1_800_000);
