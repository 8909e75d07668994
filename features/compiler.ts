import type { FindClaims } from "@/compiler/applications/claim";
import type { FeatureEditors } from "@/compiler/editing/feature-decisions";
import { applicationCompiler } from "@/features/application-templates/compiler";
import { cloudCompiler } from "@/features/cloud/compiler";
import { timeCompiler } from "@/features/cluster-time/compiler";
import { databaseCompiler } from "@/features/database-replication/compiler";
import { diskWitnessCompiler } from "@/features/disk-witness/compiler";
import { farmCompiler } from "@/features/load-balancing/compiler";
import { planningCompiler } from "@/features/planning/compiler";
import { targetCompiler } from "@/features/storage/iscsi-target/compiler";
import { remoteSiteCompiler } from "@/features/storage/remote-site/compiler";
import { replicatedDiskCompiler } from "@/features/storage/replicated-disks/compiler";
import { sharedDiskCompiler } from "@/features/storage/shared-disks/compiler";
import { snapshotCompiler } from "@/features/storage/snapshots/compiler";
import { folderCompiler } from "@/features/storage/synced-folders/compiler";
import { inKindOrder } from "@/protocol/application-kind";
import { joinedParts, mergedParts, partsOf } from "@/protocol/feature-list";

/** What features add to the compiler (compiler/feature-compiler.ts). */
const features = [
  applicationCompiler,
  diskWitnessCompiler,
  cloudCompiler,
  timeCompiler,
  databaseCompiler,
  replicatedDiskCompiler,
  sharedDiskCompiler,
  targetCompiler,
  remoteSiteCompiler,
  snapshotCompiler,
  folderCompiler,
  farmCompiler,
  planningCompiler,
] as const;

export const featureEditors: FeatureEditors = mergedParts(features, "editors");
export const editChecks = partsOf(features, "checkEdit");
export const membershipChecks = partsOf(features, "checkMembership");
export const claimFinders = inKindOrder<FindClaims>(mergedParts(features, "claims"));
export const nodeFollowers = partsOf(features, "followNodes");
export const factKeepers = partsOf(features, "keepFacts");
export const featureOutcomes = mergedParts(features, "outcomes");
export const requestForecasts = partsOf(features, "afterRequest");
export const fencingDecisions = partsOf(features, "fencingDecisions");
export const dangerFinders = partsOf(features, "findDangers");
export const conflictFinders = joinedParts(features, "conflictFinders");
export const groupFields = joinedParts(features, "groupFields");
export const failureLimits = partsOf(features, "failureLimit");
