import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Obstacle } from "@/server/clusters/standbys";

const codes = {
  paused: "attention.obstacle.paused",
  draining: "attention.obstacle.draining",
  down: "attention.obstacle.down",
  maintenance: "attention.obstacle.maintenance",
  fencing: "attention.obstacle.fencing",
  joining: "attention.obstacle.joining",
  unknown: "attention.obstacle.unknown",
  "not-allowed": "attention.obstacle.not-allowed",
  unhealthy: "attention.obstacle.unhealthy",
} as const;

/** Why nodes cannot take over a group. Nodes with the same reason share a sentence. */
export function obstacleCauses(obstacles: readonly Obstacle[]): Phrase[] {
  const reasons = [...new Set(obstacles.map(({ why }) => why))];
  return reasons.flatMap((why) => {
    const same = obstacles.filter((each) => each.why === why);
    if (why === "failed")
      return same.map(({ node, resource = "" }) => phrase("attention.obstacle.failed", { node, resource }));
    return [phrase(codes[why], { nodes: same.map(({ node }) => node).join(", ") })];
  });
}

/** The nodes that may run the group, but cannot now. */
export const lackingNodes = (obstacles: readonly Obstacle[]): string[] =>
  obstacles.filter(({ why }) => why !== "not-allowed").map(({ node }) => node);
