import type { FindClaims } from "@/compiler/applications/claim";
import { type EditCheck, type FeatureEditors, withDecisions } from "@/compiler/editing/feature-decisions";
import { templateClaims } from "@/features/application-templates/compiler/template-claims";
import { checkCloudEdits } from "@/features/cloud/compiler/cloud-edits";
import { databaseClaims } from "@/features/database-replication/compiler/database-claims";
import { checkOtherEdits, requireNoDiskWitness } from "@/features/disk-witness/compiler/disk-witness-checks";
import { withDiskWitness } from "@/features/disk-witness/compiler/edit-disk-witness";
import { farmClaims } from "@/features/load-balancing/compiler/farm-claims";
import { farmsOnNodes } from "@/features/load-balancing/compiler/follow-nodes";
import { withCapacity, withPriority } from "@/features/planning/compiler/edit-priorities";
import { pairConflicts, partnerFields, withPartner } from "@/features/planning/compiler/pairs";
import { placementConflicts } from "@/features/planning/compiler/placement-conflicts";
import { priorityFields } from "@/features/planning/compiler/read-priorities";
import { failuresWithRoom, priorityConflicts } from "@/features/planning/compiler/room";
import { targetClaims } from "@/features/storage/iscsi-target/compiler/target-claims";
import { withSiteRolesOf } from "@/features/storage/remote-site/compiler/keep-role";
import { changesLink } from "@/features/storage/remote-site/compiler/link-changes";
import { siteClaims } from "@/features/storage/remote-site/compiler/site-claims";
import { replicatedDiskClaims } from "@/features/storage/replicated-disks/compiler/disk-claims";
import { disksOnNodes } from "@/features/storage/replicated-disks/compiler/follow-nodes";
import { sharedDiskClaims } from "@/features/storage/shared-disks/compiler/shared-disk-claims";
import { changesExport, withExportsOf } from "@/features/storage/snapshots/compiler/export-settings";
import { folderClaims } from "@/features/storage/synced-folders/compiler/folder-claims";
import { folderDangers } from "@/features/storage/synced-folders/compiler/folder-dangers";
import {
  asksLess,
  keepsFewerVersions,
  withFolderLimitsOf,
} from "@/features/storage/synced-folders/compiler/folder-limits";
import { foldersOnNodes } from "@/features/storage/synced-folders/compiler/follow-nodes";
import type { ApplicationKind } from "@/protocol/application-kind";
import type { Definition } from "@/protocol/definition";

/** What features add to the compiler: pure functions. One line per feature in each list. */

/** How each edit changes a definition and its CIB. Does not compile while one is missing. */
export const featureEditors: FeatureEditors = {
  "set-disk-witness": (definition, { diskWitness }) => withDiskWitness(definition, diskWitness),
  "set-time": withDecisions,
  "set-capacity": withCapacity,
  "set-priority": withPriority,
  "set-standby-partner": withPartner,
};

/** What features in use forbid in edits of a witness or a fence device. */
export const editChecks: readonly EditCheck[] = [checkOtherEdits, checkCloudEdits];

/** Checks before a node is added or removed. Each throws if a feature in use does not allow it. */
export const membershipChecks: readonly ((definition: Definition) => void)[] = [requireNoDiskWitness];

/** The parts of applications that each feature claims. */
export const claimFinders: Record<ApplicationKind, FindClaims> = {
  database: databaseClaims,
  "replicated-disk": replicatedDiskClaims,
  "shared-disk": sharedDiskClaims,
  folder: folderClaims,
  farm: farmClaims,
  "iscsi-target": targetClaims,
  "remote-site": siteClaims,
  template: templateClaims,
};

/** Each adapts its applications in `after` to the nodes and addresses there. Runs in every change, so it must be idempotent. */
export const nodeFollowers: readonly ((before: Definition, after: Definition) => Definition)[] = [
  disksOnNodes,
  foldersOnNodes,
  farmsOnNodes,
];

/** Each puts the current facts about data (L7), or settings that are dangerous to change, into an earlier or imported definition. */
export const factKeepers: readonly ((now: Definition, wanted: Definition) => Definition)[] = [
  withSiteRolesOf,
  withExportsOf,
  withFolderLimitsOf,
];

/** Each tells whether a change of the definition does what its dangerous operation does, whichever editor makes it. */
export const featureOutcomes = {
  "export-snapshots": changesExport,
  "link-sites": changesLink,
  "discard-versions": keepsFewerVersions,
  "apply-folder-change": asksLess,
} as const;
export { withRequestedFolderLimits } from "@/features/storage/synced-folders/compiler/folder-limits";

/** Decisions with a fence device of their own: *Go Back* keeps them where it keeps fencing. */
export const fencingDecisions = ({ diskWitness }: Definition) => ({ diskWitness });

/** Each names settings that harm services. A change that adds one is refused. */
export const dangerFinders = [folderDangers] as const;

/** Each names rules that contradict each other. */
export const conflictFinders = [placementConflicts, priorityConflicts, pairConflicts] as const;

/** More properties of a group, for previews. Their labels are in components/i18n, `drift.fields`. */
export const groupFields = [priorityFields, partnerFields] as const;

/** Each says how many of the given nodes may fail with every group still served. */
export const failureLimits = [failuresWithRoom] as const;
