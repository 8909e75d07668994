import { creationVerbs } from "@/components/verb-table/creation-verbs";
import { fencingVerbs } from "@/components/verb-table/fencing-verbs";
import { groupVerbs } from "@/components/verb-table/group-verbs";
import { lifecycleVerbs } from "@/components/verb-table/lifecycle-verbs";
import { nodeVerbs } from "@/components/verb-table/node-verbs";
import { pageVerbs } from "@/components/verb-table/page-verbs";
import { settingsVerbs } from "@/components/verb-table/settings-verbs";
import { viewVerbs } from "@/components/verb-table/view-verbs";
import type { Verb } from "@/components/verbs/verb";
import { uiFeatures } from "@/features/ui";
import { joinedParts } from "@/protocol/feature-list";

const featureVerbs: readonly Verb[] = joinedParts(uiFeatures, "verbs");

/** Every verb. Submenus and the palette list them in this order. */
export const verbTable: readonly Verb[] = [
  ...creationVerbs,
  ...groupVerbs,
  ...nodeVerbs,
  ...fencingVerbs,
  ...lifecycleVerbs,
  ...pageVerbs,
  ...settingsVerbs,
  ...featureVerbs,
  ...viewVerbs,
];
