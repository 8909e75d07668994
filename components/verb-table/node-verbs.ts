import { Pause, Play, Power } from "lucide-react";
import {
  changeable,
  clusterReady,
  nodeDrainable,
  nodePausable,
  nodeStartable,
  nodeStoppable,
} from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { forNode } from "@/components/verbs/verb-actions";
import { nodeOf } from "@/components/verbs/verb-target";

export const nodeVerbs: readonly Verb[] = [
  {
    id: "pause",
    icon: Pause,
    asks: "node.pause",
    on: ["node"],
    many: true,
    section: "state",
    unavailable: (target) => clusterReady(target) ?? nodePausable(target),
    run: forNode("node.pause", false),
  },
  {
    id: "drain",
    icon: Pause,
    asks: "node.drain",
    on: ["node"],
    many: true,
    section: "state",
    unavailable: (target) => clusterReady(target) ?? nodeDrainable(target),
    run: forNode("node.drain", true),
  },
  {
    id: "resume",
    icon: Play,
    asks: "node.resume",
    on: ["node"],
    many: true,
    section: "state",
    unavailable: (target) =>
      clusterReady(target) ??
      (["paused", "draining"].includes(nodeOf(target)?.state ?? "") ? null : "not-paused"),
    run: forNode("node.resume", false),
  },
  {
    id: "start-service",
    icon: Power,
    asks: "node.start-service",
    on: ["node"],
    many: true,
    section: "state",
    unavailable: (target) => changeable(target) ?? nodeStartable(target),
    run: forNode("node.start-service", false),
  },
  {
    id: "stop-service",
    asks: "node.stop-service",
    on: ["node"],
    section: "state",
    unavailable: (target) => changeable(target) ?? nodeStoppable(target),
    run: forNode("node.stop-service", true),
  },
];
