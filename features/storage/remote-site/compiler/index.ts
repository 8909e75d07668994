import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { withSiteRolesOf } from "@/features/storage/remote-site/compiler/keep-role";
import { changesLink } from "@/features/storage/remote-site/compiler/link-changes";
import { siteClaims } from "@/features/storage/remote-site/compiler/site-claims";

export const remoteSiteCompiler = {
  claims: { "remote-site": siteClaims },
  keepFacts: withSiteRolesOf,
  outcomes: { "link-sites": changesLink },
} as const satisfies FeatureCompiler;
