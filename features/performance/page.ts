/** The page with the load of a cluster's node; by default of the first. */
export const performancePage = {
  branch: "monitoring",
  write: ({ node }: { node?: string }): string => (node === undefined ? "" : `/${encodeURIComponent(node)}`),
  read: ([node, ...rest]: readonly string[]): { node?: string } | null => {
    if (rest.length > 0) return null;
    return node === undefined ? {} : { node };
  },
} as const;
