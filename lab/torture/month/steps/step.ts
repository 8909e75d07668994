import type { Scene } from "@/lab/torture/month/scene";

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
  isPossible?(turn: Turn): boolean;
  play(turn: Turn): Promise<unknown>;
}

export const nodeCount = ({ cluster }: Pick<Turn, "cluster">): number => Object.keys(cluster.nodes).length;
