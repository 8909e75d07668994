/** The list of disks. */
export const diskList = {
  columns: ["disk", "seenBy", "usedBy", "size", "free", "mountPoint", "content", "kind", "persistentName"],
  card: ["disk", "usedBy", "seenBy", "size"],
  sort: { column: "seenBy", down: false },
} as const;

export const diskColumnWidths = {
  disk: 130,
  seenBy: 150,
  usedBy: 200,
  size: 90,
  free: 90,
  mountPoint: 150,
  content: 120,
  kind: 200,
  persistentName: 320,
} as const;
