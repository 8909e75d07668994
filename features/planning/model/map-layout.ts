import { Graph, layout } from "@dagrejs/dagre";
import type { GroupRule } from "@/protocol/dependencies";

/** In pixels. */
const sizes = { boxWidth: 230, heading: 58, member: 24, labelWidth: 280, labelLine: 22 };

interface Area {
  left: number;
  top: number;
  width: number;
  height: number;
}

interface MapLayout {
  width: number;
  height: number;
  boxes: { name: string; area: Area }[];
  /** One for all rules from one group to another. */
  arrows: { key: string; rules: GroupRule[]; points: string; label: Area }[];
}

/** Places each group above the groups that it depends on. */
export function mapLayout(
  groups: readonly { name: string; members: number }[],
  rules: readonly GroupRule[],
): MapLayout {
  const graph = new Graph();
  graph.setGraph({ rankdir: "TB", nodesep: 20, ranksep: 60, marginx: 2, marginy: 2 });
  // dagre uses ids as keys of plain objects, and a group may be called `constructor`.
  const idOf = (group: string) => `group ${group}`;
  for (const { name, members } of groups)
    graph.setNode(idOf(name), { width: sizes.boxWidth, height: sizes.heading + members * sizes.member });
  for (const rule of rules) {
    const [from, to] = [idOf(rule.from.group), idOf(rule.to.group)];
    if (!graph.hasNode(from) || !graph.hasNode(to)) continue;
    const all: GroupRule[] = [...(graph.edge(from, to)?.rules ?? []), rule];
    graph.setEdge(from, to, {
      rules: all,
      labelpos: "c",
      width: sizes.labelWidth,
      height: all.length * sizes.labelLine,
    });
  }
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  return {
    width,
    height,
    boxes: groups.map(({ name }) => ({ name, area: areaOf(graph.node(idOf(name))) })),
    arrows: graph.edges().map(({ v, w }) => {
      const edge = graph.edge(v, w);
      const points = edge.points.map(({ x, y }: { x: number; y: number }) => `${x},${y}`).join(" ");
      return { key: `${v} ${w}`, rules: edge.rules, points, label: areaOf(edge) };
    }),
  };
}

const areaOf = ({ x, y, width, height }: Record<"x" | "y" | "width" | "height", number>): Area => ({
  left: x - width / 2,
  top: y - height / 2,
  width,
  height,
});
