import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { addressResource } from "@/lab/stand/web-cluster";
import {
  APPLICATION,
  clusterAt,
  findingsOf,
  type Place,
  type Subject,
  THREE_SERVERS,
} from "@/lab/torture/month/subjects/subject";

const FOLDER = "/srv/entries";
/** Agents read how far a copy is behind with every host report. */
const REPORT_SECONDS = 10;

/** Runs a script on the host that has the application's address, as its service would. Returns the lines of its output. */
async function asService({ stand, address }: Place, script: string): Promise<string[]> {
  const hasAddress = `ip -o address | grep -qF ' ${address}/'`;
  const run = async (host: LabHost) =>
    (await host.running())
      ? (await host.exec(["sh", "-c", `${hasAddress} && cd ${FOLDER} && ${script}`])).stdout
      : "";
  const outputs = await Promise.all(stand.lab.hosts.map((host) => run(host).catch(() => "")));
  return outputs.flatMap((output) => output.split("\n")).filter(Boolean);
}

/** A folder that is synchronised one way, with one file per entry. */
export const folderSubject: Subject = {
  lab: { servers: 3, packages: Object.fromEntries(THREE_SERVERS.map((name) => [name, ["openssh-server"]])) },
  servers: THREE_SERVERS,
  async prepare(host) {
    await installOffered(host, ["openssh-server"]);
    await host.run(["systemctl", "enable", "--now", "ssh"], { timeoutMs: 60_000 });
  },
  async create(place, source) {
    const {
      stand: { client },
      clusterId,
      address,
    } = place;
    // It stays after Stop Synchronising, and may have been renamed.
    const [kept] = Object.keys((await clusterAt(place)).groups);
    await source.run(["mkdir", "-p", FOLDER]);
    const resources = [{ name: `${APPLICATION}-Address`, ...addressResource(address, false) }];
    if (!kept)
      await client.operate({
        type: "group.create",
        clusterId,
        group: { name: APPLICATION, preferredOwners: [source.name], resources, failoverLimit: null },
      });
    await client.operate(
      { type: "folder.synchronise", clusterId, group: kept ?? APPLICATION, settings: { directory: FOLDER } },
      { seconds: 400 },
    );
  },
  write: async (place, entries) =>
    (await asService(place, `for id in ${entries.join(" ")}; do echo $id >$id && echo $id; done`)).map(
      Number,
    ),
  async read(place) {
    const lines = await asService(place, "echo answers && ls");
    if (lines.length === 0) throw new Error("no node has the address");
    return lines.map(Number).filter((id) => !Number.isNaN(id));
  },
  arrivalSeconds: 20,
  mayLoseSeconds({ syncedFolders }, dataSet) {
    const rounds = syncedFolders.flatMap(({ copies }) => copies);
    const behind = dataSet.copies
      .filter(({ standing }) => standing === "current")
      .map(({ place }) => rounds.find(({ node }) => node === place)?.behindSeconds ?? null);
    if (behind.includes(null)) return null;
    return REPORT_SECONDS + Math.max(0, ...rounds.map(({ behindSeconds }) => behindSeconds ?? 0));
  },
  choose: (clusterId, resource, node) => ({
    type: "folder.choose-copy",
    clusterId,
    resource,
    node,
    reason: "recommended",
  }),
  leftovers: (host) =>
    findingsOf(host, "grep synced-folder /root/.ssh/authorized_keys; ls /var/lib/understudy/folders"),
};
