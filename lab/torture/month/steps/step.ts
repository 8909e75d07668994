import type { Scene } from "@/lab/torture/month/scene";
import { isProtected, verdictOf } from "@/protocol/application-health";

export interface Turn extends Awaited<ReturnType<Scene["now"]>> {
  scene: Scene;
  clusterId: string;
  /** The node that runs the application. */
  owner: string;
  /** A node by chance: the owner in half of all turns. */
  node: string;
  pick<T>(list: readonly T[]): T;
}

export interface Step {
  /** How often it is chosen, relative to the others. */
  weight: number;
  /** The active node may fail in it, and lose what the console said a failover may lose. */
  mayFailOver?: true;
  isPossible?(turn: Turn): boolean;
  play(turn: Turn): Promise<unknown>;
}

export const nodeCount = ({ cluster }: Pick<Turn, "cluster">): number => Object.keys(cluster.nodes).length;

export const isShownProtected = ({ cluster, application }: Pick<Turn, "cluster" | "application">): boolean =>
  isProtected(verdictOf(cluster, application.name));
