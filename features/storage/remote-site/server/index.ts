import { siteLifecycle } from "@/features/storage/remote-site/server/lifecycle";
import { siteSettings, stopSupersededSites } from "@/features/storage/remote-site/server/one-active-site";
import { remoteSiteOperations } from "@/features/storage/remote-site/server/remote-site-operations";
import { remoteLinksPart } from "@/features/storage/remote-site/server/remote-site-state";
import { watchRemoteSites } from "@/features/storage/remote-site/server/remote-site-troubles";
import { siteHandlers } from "@/features/storage/remote-site/server/site-handlers";
import type { FeatureServer } from "@/server/feature-server";

export const remoteSiteServer = {
  handlers: siteHandlers,
  operations: remoteSiteOperations,
  start: (parts) => [...watchRemoteSites(parts), stopSupersededSites(parts)],
  nodeSettings: siteSettings,
  states: { remoteLinks: remoteLinksPart },
  lifecycles: { "remote-site": siteLifecycle },
} as const satisfies FeatureServer;
