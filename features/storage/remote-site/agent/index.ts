import type { FeatureAgent } from "@/agent/feature-agent";
import { readSiteFiles } from "@/features/storage/remote-site/agent/files-term";
import { siteFollower } from "@/features/storage/remote-site/agent/follow-cluster";
import { readKeptSiteFiles } from "@/features/storage/remote-site/agent/kept-files";
import { readReceivedCopies } from "@/features/storage/remote-site/agent/received-copies";
import { remoteSiteExecutors } from "@/features/storage/remote-site/agent/remote-site-tasks";
import { askSitesCommand, readWaitingSites } from "@/features/storage/remote-site/agent/site-ticket";
import { remoteSiteCommand } from "@/features/storage/remote-site/agent/update-command";

export const remoteSiteAgent = {
  executors: remoteSiteExecutors,
  readers: {
    receivedCopies: { units: [], read: readReceivedCopies },
    keptSiteFiles: { units: [], read: readKeptSiteFiles },
    siteFiles: { units: [], read: readSiteFiles },
    waitingSites: { units: [], read: readWaitingSites },
  },
  followers: { "remote-site": siteFollower },
  commands: [remoteSiteCommand, askSitesCommand],
} as const satisfies FeatureAgent;
