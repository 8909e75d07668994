import { expect, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";

// Only hosts with their own kernel have their own memory and processor.
let scene: DiskScene;
// The idle cluster takes about 430 MiB, so one busy service fits beside it and two do not.
setDiskScene("standby", { memoryMiB: 1024 }, (ready) => {
  scene = ready;
});

const LOAD_MIB = 300;
/** Idle until /run/busy exists. */
const program = `sleep 1 until -e "/run/busy"; vec($memory, ${LOAD_MIB} * 1024 * 1024, 8) = 1; 1 while 1;`;

it("two idle services fit on one node, and two busy ones do not", async () => {
  const {
    stand: { lab, client, console },
    clusterId,
    screen,
  } = scene;
  for (const [name, home] of [
    ["Orders", "alpha"],
    ["Reports", "bravo"],
  ] as const) {
    for (const host of lab.hosts) {
      await host.writeFile("/opt/load.pl", program);
      await host.writeFile(
        `/etc/systemd/system/${name}.service`,
        "[Service]\nNice=19\nExecStart=/usr/bin/perl /opt/load.pl\n",
      );
      await host.run(["systemctl", "daemon-reload"]);
    }
    const resources = [{ name: `${name}-Service`, type: `systemd:${name}`, parameters: {} }];
    await client.operate({
      type: "group.create",
      clusterId,
      group: { name, preferredOwners: [home], resources },
    });
  }
  await screen.page.goto(`${console.url}/clusters/${clusterId}/planning`);
  await screen.press("Pair Applications…");
  await screen.commit("Pair");
  await screen.shows(/^Fits$/, "standby-fits");

  for (const host of lab.hosts) await host.writeFile("/run/busy", "");
  await screen.shows("alpha has too little memory for both", "standby-memory");
  await screen.shows("bravo has too little processor time for both", "standby-processor");
  const memory = async () =>
    (await client.call("getMutualStandby", { params: { id: clusterId } })).groups[0]?.memoryMib;
  await expect.poll(memory, { timeout: 60_000 }).toBeCloseTo(LOAD_MIB, -1);
});
