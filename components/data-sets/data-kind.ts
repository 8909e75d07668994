import type { LucideIcon } from "lucide-react";
import type { ComponentType } from "react";
import type { ClusterState } from "@/protocol/console-state";

/** How the writes reach one standby. */
export interface CopyLink {
  mode: "synchronous" | "asynchronous" | "periodic";
  lagSeconds?: number | null;
  /** Of a copy that is being filled. */
  percent?: number | null;
}

/** What a feature knows of its kind of data set, beyond the standings of the copies. `resource` manages the data set. */
export interface DataKind {
  icon: LucideIcon;
  /** It is called by its application's product, such as PostgreSQL. */
  isNamedByProduct?: true;
  /** Where it is on the nodes, if it has no file system of its own. */
  directory?(cluster: ClusterState, resource: string): string | undefined;
  link?(cluster: ClusterState, resource: string, node: string): CopyLink | undefined;
}

/** Details and commands of whatever a feature has for these resources. */
export interface DataPanelProps {
  cluster: ClusterState;
  resources: readonly string[];
}
export type DataPanel = ComponentType<DataPanelProps>;
