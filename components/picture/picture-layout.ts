export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}
export interface PictureLayout {
  width: number;
  height: number;
  nodes: Box[];
  /** y of each network's rail, which runs below the boxes; each box hangs on it by a line. */
  rails: number[];
  /** Where all rails begin and end, x. */
  railSpan: { left: number; right: number };
  /** Where their names stand, before them. */
  railLabel: { left: number; width: number };
  /** Where each group's chip stands. */
  chips: Box[];
}

const GAP = 16;
const PER_ROW = 8;

/**
 * Places a cluster's picture. `owners`: for each group the index of the node it stands on, null for none (those
 * stand beneath the rails). No two boxes and no two chips overlap, and a chip stands inside its owner's box.
 * `textScale`: the browser's font size, as a multiple of the usual one.
 */
export function layOut(
  nodes: number,
  rails: number,
  owners: readonly (number | null)[],
  width: number,
  textScale: number,
): PictureLayout {
  const [chipHeight, head, railGap] = [40 * textScale, 62 * textScale, 26 * textScale];
  const columns = Math.max(1, Math.min(nodes, PER_ROW, Math.max(1, Math.floor((width - GAP) / (112 + GAP)))));
  const boxWidth = Math.min(260, (width - GAP * (columns + 1)) / columns);
  const left = (width - columns * boxWidth - (columns - 1) * GAP) / 2;
  const label = Math.min(84 * textScale, left + boxWidth - GAP);
  const held = Array.from({ length: nodes }, (_, node) => owners.filter((owner) => owner === node).length);
  const boxHeight = head + Math.max(1, ...held) * (chipHeight + 6) + 6;
  const boxes = Array.from({ length: nodes }, (_, node) => ({
    x: left + (node % columns) * (boxWidth + GAP),
    y: 4 + Math.floor(node / columns) * (boxHeight + GAP),
    width: boxWidth,
    height: boxHeight,
  }));
  const bottom = Math.max(4, ...boxes.map((box) => box.y + box.height));
  const railYs = Array.from({ length: rails }, (_, rail) => bottom + railGap * (rail + 1) - 4);
  const railLeft = Math.max(left, label + 8);
  const free = bottom + railGap * rails + 14;
  const standing = new Map<number | null, number>();
  const freeWidth = 150;
  const freeColumns = Math.max(1, Math.floor((width - GAP) / (freeWidth + GAP)));
  const chips = owners.map((owner) => {
    const index = standing.get(owner) ?? 0;
    standing.set(owner, index + 1);
    const box = owner === null ? undefined : boxes[owner];
    if (box)
      return {
        x: box.x + 6,
        y: box.y + head + index * (chipHeight + 6),
        width: box.width - 12,
        height: chipHeight,
      };
    return {
      x: GAP + (index % freeColumns) * (freeWidth + GAP),
      y: free + Math.floor(index / freeColumns) * (chipHeight + 6),
      width: freeWidth,
      height: chipHeight,
    };
  });
  const height = Math.max(free, ...chips.map((chip) => chip.y + chip.height + 6));
  return {
    width,
    height,
    nodes: boxes,
    rails: railYs,
    railSpan: { left: railLeft, right: Math.max(left + columns * (boxWidth + GAP) - GAP, railLeft) },
    railLabel: { left: railLeft - label - 6, width: label },
    chips,
  };
}

/** x of a node's line to a rail: beneath the node's box, and not through the names left of the rails. */
export function lineTo({ nodes, rails, railSpan }: PictureLayout, node: number, rail: number): number {
  const box = nodes[node];
  if (!box) return railSpan.left;
  const right = box.x + box.width;
  const from = Math.min(Math.max(box.x, railSpan.left), right);
  return from + ((right - from) * (rail + 1)) / (rails.length + 1);
}
