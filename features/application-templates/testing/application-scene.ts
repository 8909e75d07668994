import { expect } from "vitest";
import type { DiskScene } from "@/e2e/disk-scene";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { diskNodes, waitSettled } from "@/lab/stand/disk-cluster";
import { until } from "@/lab/stand/until";
import { BOOK_ATTRIBUTE } from "@/protocol/failover-limit";

// Steps of tests in which alpha and bravo are the nodes and charlie is the client.

export const DISK = "/dev/shared0";
export const slow = { timeoutMs: 180_000 };
export const sceneOptions = { kernel: "machine", servers: 3, sharedDisks: 1, sharedDiskMiB: 1024 } as const;

/** What a client runs, and how it is answered. */
export interface Question {
  run: string[];
  expect: RegExp;
}

export const page = (place: string, expected = /served by (alpha|bravo)/): Question => ({
  run: ["curl", "--silent", "--show-error", "--max-time", "5", `http://${place}`],
  expect: expected,
});

export const append = (host: LabHost, file: string, text: string): Promise<string> =>
  host.run(["dd", `of=${file}`, "oflag=append", "conv=notrunc", "status=none"], { input: text });

export const onNodes = <T>({ stand }: DiskScene, work: (host: LabHost) => Promise<T>): Promise<T[]> =>
  Promise.all(diskNodes.map((node) => work(stand.lab.host(node))));

export async function install({ stand }: DiskScene, names: string[], hosts = diskNodes): Promise<void> {
  await Promise.all(hosts.map((name) => installOffered(stand.lab.host(name), names)));
}

/** Copies alpha's data to the shared disk, as an administrator would before the cluster has it. */
export async function copyToDisk({ stand }: DiskScene, folder: string): Promise<void> {
  const alpha = stand.lab.host("alpha");
  await alpha.run(["mkfs.ext4", "-q", "-F", DISK], slow);
  await alpha.run(["mount", DISK, "/mnt"]);
  await alpha.run(["cp", "--archive", `${folder}/.`, "/mnt"], slow);
  await alpha.run(["umount", "/mnt"], slow);
}

export const answer = (
  { stand }: DiskScene,
  { run, expect: expected }: Question,
  seconds = 45,
): Promise<string> =>
  until(`an answer to ${run.join(" ")}`, seconds, async () => {
    const { stdout, stderr } = await stand.lab.host("charlie").exec(run, { timeoutMs: seconds * 1000 });
    if (!expected.test(stdout + stderr)) throw new Error(`${stdout}${stderr}`.slice(-500));
    return stdout;
  });

/** Waits until the whole group is online, on another node than `not`. */
export const ownerOf = ({ stand, clusterId }: DiskScene, group: string, not = ""): Promise<string> =>
  until(`${group} is online`, 180, async () => {
    const found = (await stand.client.state()).clusters[clusterId]?.groups[group];
    return found?.state === "online" && found.owner !== not && found.owner;
  });

export async function moveAway(scene: DiskScene, group: string): Promise<void> {
  const node = (await ownerOf(scene, group)) === "alpha" ? "bravo" : "alpha";
  await scene.stand.client.operate(
    { type: "group.move", clusterId: scene.clusterId, group, node },
    { seconds: 300 },
  );
}

/** Ends when the other node has the group and fencing has restarted the owner. */
export async function crashOwner(scene: DiskScene, group: string): Promise<void> {
  const owner = await ownerOf(scene, group);
  await onNodes(scene, (host) => host.run(["sync", "--file-system", "/"], slow));
  await scene.stand.lab.host(owner).crash();
  await ownerOf(scene, group, owner);
  await waitSettled(scene.stand, scene.clusterId);
}

/** Deletes the groups, and asks the nodes whether their configuration, addresses, mounts or services are left. */
export async function removeWithoutTraces(scene: DiskScene, ...groups: string[]): Promise<void> {
  const { stand, clusterId } = scene;
  const { client } = stand;
  const cluster = (await client.state()).clusters[clusterId];
  const members = Object.values(cluster?.resources ?? {}).filter(({ group }) => groups.includes(group ?? ""));
  for (const group of groups) {
    await client.operate({ type: "group.take-offline", clusterId, group }, { seconds: 300 });
    await client.operate({
      type: "group.delete",
      clusterId,
      group,
      resources: cluster?.groups[group]?.resources ?? [],
    });
  }
  await onNodes(scene, async (host) => {
    const traces = async () =>
      (await host.run(["cibadmin", "--query", "--scope", "configuration"]))
        .split("\n")
        .filter((line) => groups.some((group) => line.includes(group)));
    expect((await traces()).filter((line) => !line.includes(BOOK_ATTRIBUTE))).toEqual([]);
    for (const { type, parameters } of members) {
      const { ip, device, port } = parameters;
      if (ip) expect(await host.run(["ip", "-brief", "address"])).not.toContain(`${ip}/`);
      if (device) expect(await host.run(["cat", "/proc/mounts"])).not.toContain(device);
      // The address alone has two members, and leaves its service running.
      if (port && members.length > 2) expect(await host.run(["ss", "-Hlntu", `sport = :${port}`])).toBe("");
      if (type.startsWith("systemd:"))
        expect((await host.exec(["systemctl", "is-active", type.replace("systemd:", "")])).code).not.toBe(0);
    }
    // The coordinator's agent deletes a group's count of failovers when it sees that the group is gone.
    await expect.poll(traces, { timeout: 15_000, interval: 500 }).toEqual([]);
  });
}
