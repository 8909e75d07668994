import { diskJobCommand } from "@/agent/disks/disk-job-command";
import { isMounted } from "@/agent/disks/mounts";
import { readFilesTerm } from "@/features/storage/remote-site/agent/files-term";
import { destinationOf, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { sendIfDue } from "@/features/storage/snapshots/agent/send-snapshot";
import { problemError } from "@/protocol/phrase";

export const remoteSiteCommand = diskJobCommand(
  remoteSiteJob,
  "copies the disks that are due to their standby sites",
  async (disk, link) => {
    if (link.role !== "active") return;
    // Files from before a switch must not replace the copies of later ones.
    if ((await isMounted(disk)) && (await readFilesTerm(disk, link.id))?.role === "standby")
      throw problemError({ code: "site.files-superseded" });
    await sendIfDue(disk, destinationOf(link), link.everyMinutes);
  },
);
