import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { isMounted } from "@/agent/disks/mounts";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { runCommand } from "@/agent/run-command";
import { poll } from "@/common/poll";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { destinationOf, remoteSiteJob, ticketOf } from "@/features/storage/remote-site/protocol";
import { checkDestination } from "@/features/storage/snapshots/agent/rsync";

const ASK_EVERY_MS = 5000;
const ANSWER_MS = 60_000;

/** `--force`: no ticket manager runs here. */
export async function grantTicket(link: string): Promise<void> {
  await runCommand("crm_ticket", ["--ticket", ticketOf(link), "--grant", "--force"]);
}

async function readWaitingLinks() {
  const waiting = [];
  for (const disk of await readClusterDisks()) {
    const link = settingsOf(disk, remoteSiteJob);
    if (!link?.asksFirst) continue;
    const args = ["--ticket", ticketOf(link.id), "--get-attr", "granted"];
    const { stdout } = await runCommand("crm_ticket", args, { accept: "any" });
    if (stdout.trim() !== "true") waiting.push({ disk, link });
  }
  return waiting;
}

export const readWaitingSites = withoutHanging(async () => {
  const resources: string[] = [];
  for (const { disk } of await readWaitingLinks()) if (await isMounted(disk)) resources.push(disk.resource);
  return resources;
});

/** Only a standby accepts this node's key, and only while its disk is mounted. The console's word would not do: another one may have taken over. */
async function askSites(): Promise<boolean> {
  const asked = await Promise.allSettled(
    (await readWaitingLinks()).map(async ({ link }) => {
      await checkDestination(destinationOf(link), AbortSignal.timeout(ANSWER_MS));
      await grantTicket(link.id);
    }),
  );
  return asked.every(({ status }) => status === "fulfilled");
}

export const askSitesCommand = {
  name: "ask-remote-sites",
  about: "lets services start once their remote site is known to be the standby; it starts with Pacemaker",
  async run(): Promise<string> {
    await poll(askSites, { withinMs: Number.POSITIVE_INFINITY, everyMs: ASK_EVERY_MS });
    return "No site waits.";
  },
};
