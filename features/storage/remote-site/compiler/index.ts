import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { withSiteRolesOf } from "@/features/storage/remote-site/compiler/keep-role";
import { changesLink } from "@/features/storage/remote-site/compiler/link-changes";
import { siteClaims } from "@/features/storage/remote-site/compiler/site-claims";
import { siteTicket, withSiteTickets } from "@/features/storage/remote-site/compiler/site-tickets";

export const remoteSiteCompiler = {
  claims: { "remote-site": siteClaims },
  followNodes: (_before, after) => withSiteTickets(after),
  outdated: { "site-ticket": siteTicket },
  keepFacts: withSiteRolesOf,
  outcomes: { "link-sites": changesLink },
} as const satisfies FeatureCompiler;
