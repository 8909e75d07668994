/** The page with a cluster's drills, or with one of them. */
export const drillPage = {
  branch: "monitoring",
  write: ({ drill }: { drill?: string }): string =>
    drill === undefined ? "" : `/${encodeURIComponent(drill)}`,
  read: ([drill, ...rest]: readonly string[]): { drill?: string } | null => {
    if (rest.length > 0) return null;
    return drill === undefined ? {} : { drill };
  },
} as const;
