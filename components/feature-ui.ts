import type { LucideIcon } from "lucide-react";
import type { ComponentType } from "react";
import type { FeaturePage } from "@/components/place/place";
import type { Verb } from "@/components/verbs/verb";
import type { WizardHosting } from "@/components/wizard/wizard-hosting";
import type { ClusterState } from "@/protocol/console-state";
import type { HostReport } from "@/protocol/host-report";

/** Pages, by the kinds in features/pages.ts. */
export type FeaturePages = {
  [Kind in FeaturePage["kind"]]: () => Promise<ComponentType<Extract<FeaturePage, { kind: Kind }>>>;
};

type OfCluster = ComponentType<{ cluster: ClusterState }>;
type OfClusterId = ComponentType<{ clusterId: string }>;
type Loaded<What> = Readonly<Record<string, () => Promise<What>>>;

/**
 * What a feature adds to the screens. Declare it `as const satisfies FeatureUi`. The first page loads this object, so pages and
 * dialogs load on demand.
 */
export interface FeatureUi {
  /** Commands, each with its dialog. */
  verbs?: readonly Verb[];
  pages?: Partial<FeaturePages>;
  /** Icons of its pages in the tree. */
  pageIcons?: Partial<Record<FeaturePage["kind"], LucideIcon>>;
  /** Hints below the clusters on the dashboard. */
  dashboardHints?: Loaded<ComponentType>;
  /** Hints below the tokens of programs. */
  tokenHints?: Loaded<ComponentType>;
  /** A line below the name of a cluster. */
  clusterLine?: OfCluster;
  /** A panel below the groups on a cluster's page. */
  clusterPanel?: OfClusterId;
  /** A notice on a cluster's page. It replaces the attention items of its kind. */
  clusterNotice?: { kind: string; Notice: OfCluster };
  /** Notices above every page of a cluster. */
  pageNotices?: Readonly<Record<string, OfClusterId>>;
  serverFact?: { name: string; Label: ComponentType; Value: ComponentType<{ report: HostReport }> };
  /** Pages of the New Cluster wizard. */
  wizardQuestions?: Loaded<object>;
  /** The choice of a provider in that wizard, and its page. Only one feature can have it. */
  wizardHosting?: { load(): Promise<WizardHosting> };
  /** Witnesses of Configure Quorum beside a server, by the decision that each sets. */
  witnessKinds?: Loaded<object>;
}
